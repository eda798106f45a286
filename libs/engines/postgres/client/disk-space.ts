import { messageOf } from '../../../errors/catalogue.ts';
import { dataFolder } from '../pod/files.ts';
import type { RunSql } from './connection.ts';
import { escapeLiteral } from './driver.ts';

const fullCode = 4;

/** Whether the server's volume has this many bytes free. SQL has no function for it. */
export async function hasFreeSpace(ask: RunSql, bytes: number | string): Promise<boolean> {
  const check = `[ $(($(stat -f -c "%a * %S" ${dataFolder}))) -ge ${bytes} ] || exit ${fullCode}`;
  try {
    await ask(`COPY (SELECT 1 WHERE false) TO PROGRAM ${escapeLiteral(check)}`);
    return true;
  } catch (error) {
    if (messageOf(error).includes(`exit code ${fullCode}`)) return false;
    throw error;
  }
}
