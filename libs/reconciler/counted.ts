const pluralOf = (noun: string): string => `${noun.replace(/(?<![aeiou])y$/, 'ie')}s`;

/** "1 member", or "3 members". `many` is for a phrase whose plural differs in more than a final s. */
export const counted = (count: number, one: string, many = pluralOf(one)): string =>
  `${count} ${count === 1 ? one : many}`;
