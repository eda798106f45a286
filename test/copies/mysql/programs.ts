import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { downloads } from '../../../libs/engines/mysql/local-programs.ts';
import { folders } from '../../../libs/members/backup/job.ts';
import { download, foldersOf, isDownloaded } from '../../../services/cli/toolchain/downloads.ts';

/** MySQL's programs, also where a backup pod has them. Import this first, because that folder is read at load time. */

folders.program = mkdtempSync(join(tmpdir(), 'quorate-program-'));
process.on('exit', () => rmSync(folders.program, { recursive: true }));

export const version = process.env['MYSQL_VERSION'] ?? '8.4.2';

const folderOf = (wanted: string): string => foldersOf('mysql', downloads, wanted)['/usr/local/bin'] ?? '';
symlinkSync(join(folderOf(version), 'mysqldump'), join(folders.program, 'mysqldump'));

export async function pathWith(wanted = version): Promise<string> {
  if (!isDownloaded('mysql', downloads, wanted)) await download('mysql', downloads, wanted, () => {});
  return `${folderOf(wanted)}:${process.env['PATH']}`;
}
