import { conditionTypes } from '../../libs/engines/conditions.ts';
import { reasonLists } from '../../libs/engines/reasons.ts';
import { severities } from '../../libs/reconciler/conditions.ts';
import { sharedReasons } from '../../libs/reconciler/reasons.ts';
import { code, page, table } from './markdown.ts';
import { engineOf, type Reference, type Source } from './sources.ts';

/** The MBean names in an engine's metrics.ts only look like reasons. */
const writesStatus =
  /^(libs\/(reconciler|members|controllers|engines)|services\/observer)\/(?!\w+\/metrics\.ts|(\w+\/)?reasons\.ts|conditions\.ts)/;

const lists: readonly Record<string, Record<string, string>>[] = reasonLists;
const sections = Object.keys(sharedReasons);

const entriesOf = (section: string): [name: string, meaning: string][] =>
  lists.flatMap((list) => Object.entries(list[section] ?? {})).sort(([a], [b]) => a.localeCompare(b, 'en'));

/** Every condition type and reason. */
export const listedReasons: string[] = [
  ...Object.keys(conditionTypes),
  ...sections.flatMap(entriesOf).map(([name]) => name),
];

export const usersOf = (name: string, sources: Source[]): Source[] =>
  sources.filter(({ path, text }) => writesStatus.test(path) && text.includes(`'${name}'`));

/** docs/reference/conditions.md. The compiler finds a name that is not listed, and this finds one that is not used. */
export function conditionsReference(sources: Source[]): Reference {
  const enginesWith = (name: string): string => {
    const engines = usersOf(name, sources).map(engineOf);
    return engines.includes(undefined) ? '' : [...new Set(engines)].join(', ');
  };
  const tableOf = (section: string): string =>
    table(
      ['Reason', 'Only for', 'Meaning'],
      entriesOf(section).map(([name, meaning]) => [code(name), enginesWith(name), meaning]),
    );
  const types = Object.entries(conditionTypes)
    .sort(([a], [b]) => a.localeCompare(b, 'en'))
    .map(([name, { good, severity, meaning }]) => [
      code(name),
      code(good),
      severity,
      enginesWith(name),
      meaning,
    ]);
  return {
    text: page(
      'libs/engines/reasons.ts',
      'Conditions and reasons',
      'This page lists the conditions that Quorate reports in `status.conditions`, and their reasons. A reason also appears in `quorate events` and in decision records. Most reasons name the situation that a reconcile found. See also [troubleshooting](../operations/troubleshooting.md).',
      '## Condition types',
      table(['Type', 'Good', 'Otherwise', 'Only for', 'Meaning'], types),
      '*Good* is the status of a healthy, idle cluster. *Otherwise* is the severity of the condition when it has another status. `quorate status` and the console sort and colour conditions by severity:',
      table(['Severity', 'Meaning'], Object.entries(severities)),
      ...sections.flatMap((section) => [`## ${section}`, tableOf(section)]),
    ),
    problems: listedReasons
      .filter((name) => usersOf(name, sources).length === 0)
      .map((name) => `reasons.ts: ${name} is not in the source`),
  };
}
