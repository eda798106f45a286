import type { Access } from '../../reconciler/backup.ts';
import { createConnection } from './client/driver.ts';
import { sessionWith } from './client/session.ts';

/** What mysqldump leaves out, although its tables cannot be made without. */
const statements = `SELECT CONCAT('CREATE TABLESPACE \`', REPLACE(name, '\`', '\`\`'), '\`',
    IF(zip_page_size > 0, CONCAT(' FILE_BLOCK_SIZE = ', zip_page_size), '')) AS statement
  FROM information_schema.innodb_tablespaces WHERE space_type = 'General' AND name <> 'mysql'
  UNION ALL SELECT CONCAT('CREATE SPATIAL REFERENCE SYSTEM ', srs_id, ' NAME ', QUOTE(srs_name), ' DEFINITION ', QUOTE(definition),
    IF(organization IS NULL, '', CONCAT(' ORGANIZATION ', QUOTE(organization), ' IDENTIFIED BY ', organization_coordsys_id)),
    IF(description IS NULL, '', CONCAT(' DESCRIPTION ', QUOTE(description))))
  FROM information_schema.st_spatial_reference_systems
  WHERE srs_id > 32767 AND srs_id < 2000000000 AND srs_id NOT BETWEEN 60000000 AND 69999999`;

/** SQL that makes general tablespaces and the spatial reference systems of users. It comes before a dump of everything. */
export async function unlistedOf(host: string, { password }: Access): Promise<Buffer> {
  const session = await createConnection(sessionWith({ host, password }));
  try {
    const [rows] = await session.query({ sql: statements, timeout: 10_000 });
    const found = (rows as { statement: string }[]).map(({ statement }) => `${statement};\n`);
    // The dump says itself which transactions it has.
    return Buffer.from(
      found.length === 0 ? '' : ['SET NAMES utf8mb4, SQL_LOG_BIN = 0;\n', ...found].join(''),
    );
  } finally {
    session.destroy();
  }
}
