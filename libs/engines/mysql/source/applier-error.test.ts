import assert from 'node:assert/strict';
import { test } from 'node:test';
import { applierWords } from './applier-error.ts';

const worker = "Worker 1 failed executing transaction 'a:7' at source log binlog.000002, end_log_pos 9; ";
const ofRows = 'Could not execute Write_rows event on table app.t; ';

test("the applier's words keep names, and lose rows and statements", () => {
  const cases: [number, string, string][] = [
    [
      1062,
      `${ofRows}Duplicate entry 'secret' for key 't.PRIMARY', Error_code: 1062; handler error`,
      `${ofRows}Duplicate entry …`,
    ],
    [
      1032,
      `${ofRows}Can't find record in 't', Error_code: 1032; handler error`,
      `${ofRows}Can't find record in 't'`,
    ],
    [
      1032,
      `${ofRows}Incorrect value: 'secret', Error_code: 1292; Can't find record`,
      `${ofRows}Incorrect value …`,
    ],
    [
      1526,
      `${ofRows}Table has no partition for value 4711, Error_code: 1526`,
      `${ofRows}Table has no partition for value …`,
    ],
    [
      1050,
      "Error 'Table 't' already exists' on query. Default database: 'app'. Query: 'secret'",
      "Table 't' already exists",
    ],
    [1064, "Error 'Bad syntax near 'secret", 'Error …'],
  ];
  for (const [errno, message, words] of cases) assert.equal(applierWords(errno, worker + message), words);
});
