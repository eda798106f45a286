import { z } from 'zod';
import { duration } from '../../spec/duration.ts';

/** The fields of a Restore that brings back one database or table, or lists what was dropped. */

const name = z
  .string()
  .min(1)
  .max(200)
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is refused
  .regex(/^[^\x00-\x1f]*$/, 'must have no control characters');

const time = z.iso.datetime({ offset: true });

export const partRequest = z
  .object({
    name: name.describe('Name of the database in the backup.'),
    table: name
      .optional()
      .describe(
        'Restores only this table or collection. If the database has schemas, write schema.table unless the schema is public.',
      ),
    as: name
      .optional()
      .describe(
        'Name of the restored database or table. It must be free. By default that is its own name if that is free, and otherwise NAME_restored_ID.',
      ),
    replace: z
      .boolean()
      .default(false)
      .describe(
        'The restored database or table takes the place of the present one, which is kept under another name.',
      ),
    keepReplaced: duration
      .default('24h')
      .describe(
        'How long the replaced data is kept. It can be changed until then. If you delete this Restore earlier, that data stays.',
      ),
    undo: z
      .boolean()
      .optional()
      .describe('Brings back what this Restore has replaced, or cancels a Restore that is still running.'),
  })
  .describe(
    'Restores only this database, or one of its tables, into the running cluster that "cluster" names. For kinds that have databases. ' +
      'Without "at", "of" means the latest backup. "cluster.spec" is for the scratch cluster.',
  );

export type PartRequest = z.infer<typeof partRequest>;

export const dropsRequest = z
  .object({
    since: time.optional().describe('Start of the period. Defaults to 24 hours before its end.'),
    until: time.optional().describe('End of the period. Defaults to the creation of this Restore.'),
    database: name.optional().describe('Lists only this database and its tables.'),
    table: name.optional().describe('Lists only this table or collection, and dropped databases.'),
  })
  .describe(
    "Restores nothing. It searches the cluster's archive for dropped and truncated tables and databases, and lists them in status.drops.",
  );

export const partStatus = z
  .object({
    name: z.string().optional().describe('The name that the restored database or table has.'),
    compared: z
      .string()
      .optional()
      .describe('What was found equal to the backup, and what was not compared.'),
    kept: z
      .string()
      .optional()
      .describe('Where the data is that was replaced, or that an undo has set aside.'),
    keptUntil: z.string().optional().describe('When that data is dropped.'),
    notes: z.array(z.string()).optional().describe('What was restored along with it, and what was left out.'),
  })
  .describe('The result of spec.database.');

export type PartStatus = z.infer<typeof partStatus>;

export const listedDrop = z.object({
  before: z.string().describe('The latest time for spec.at that still has the data.'),
  action: z.enum(['dropped', 'truncated']).describe('What happened right after that time.'),
  database: z.string().describe('Name of the database.'),
  table: z
    .string()
    .optional()
    .describe('Name of the table or collection. Absent if the database was dropped.'),
});

export type ListedDrop = z.infer<typeof listedDrop>;

export const dropsStatus = z
  .object({
    items: z.array(listedDrop).describe('The latest drops, oldest first.'),
    omitted: z.number().int().describe('How many earlier drops of the period are not listed.'),
    since: z.string().describe('Start of the period that was searched.'),
    until: z.string().describe('End of the period that was searched.'),
  })
  .describe('The result of spec.listDrops.');

export type DropList = z.infer<typeof dropsStatus>;
