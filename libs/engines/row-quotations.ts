/** How the databases' errors begin to quote a row. The first group is that beginning, and the rest of the text follows. */
export const rowQuotations: RegExp[] = [
  // PostgreSQL
  /(Key \(.*?\)=|Failing row contains |COPY \S+ line \d+|invalid input (?:syntax|value) for [^:]*: ).*/s,
  // MySQL
  /(Duplicate entry |Incorrect \w+ value: ).*/s,
  // MongoDB
  /(dup key: ).*/s,
];
