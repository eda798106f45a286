import type { Phase } from './lifecycle.ts';

/** The README's table of databases. The release tests write each row from the lifecycle tests of that engine. */

/** Whether each phase passed. One that was skipped after a failure did not; one that the engine lacks is absent. */
export type Results = Partial<Record<Phase, boolean>>;

/** The columns, and the phases that show each. */
export const columns: Record<string, Phase[]> = {
  Create: ['it is created'],
  Scale: ['it scales out', 'it scales in'],
  Heal: [
    'a process is killed: it is started again in its pod',
    'a pod is lost: it returns with its data',
    'a pod and its PVC are lost: the member is replaced',
    'all pods and services are lost at once: it returns with its data',
  ],
  Upgrade: ['it is upgraded, one member after another'],
  'Back up, restore': ['its backup is restored into a new cluster', 'that backup passes a drill'],
  'Enable TLS': ['TLS is enabled without downtime'],
  'Undo a deletion': ['it is deleted by mistake and applied again: it has its data'],
};

/** The README with new marks for this engine. The columns after them stay. A column has its mark if each of its phases passed in each lifecycle. Pure. */
export function withRow(readme: string, engine: string, lives: Results[], where: string): string {
  const marks = Object.values(columns).map((phases) => {
    const results = lives.flatMap((lifecycle) => phases.map((phase) => lifecycle[phase]));
    if (results.includes(false)) return '**failed**';
    return results.every(Boolean) ? '✓' : '–';
  });
  const row = RegExp(
    String.raw`^(\| \[[^\]]+\]\(docs/engines/${engine}\.md\)) \|(?:[^|\n]*\|){${marks.length + 1}}`,
    'm',
  );
  if (!row.test(readme)) throw new Error(`the README's table has no row for ${engine}`);
  return readme.replace(row, `$1 | ${[...marks, where].join(' | ')} |`);
}
