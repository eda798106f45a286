import { code, page, table } from './markdown.ts';
import { engineOf, mismatches, namesIn, type Reference, readDescriptions, type Source } from './sources.ts';

type Descriptions = Record<string, string>;

const word = "'([A-Z][a-z]+(?:[A-Z][a-z]*)*)'";

/** What can precede a reason or a condition type. The first four are those of test/compat/surface.ts. */
const contexts = [
  /\b(?:reason|type|otherwise|failing|approvalRequired|taking|refused)\b[^'\n]{0,40}/,
  /\[/,
  /\bcondition\(\s*/,
  / [?:] /,
  /\b(?:waiting|over|blocked|says|said|note|told|cause|causesFor|because)\(\s*(?:[^()'\n]*, |'\w+', )?/,
  /\bexport const \w+ = /,
];

/** The MBean names in an engine's metrics.ts only look like reasons. */
const writesStatus =
  /^(libs\/(reconciler|members|controllers|engines)|services\/observer)\/(?!\w+\/metrics\.ts)/;

/** docs/reference/conditions.md. */
export function conditionsReference(all: Source[]): Reference {
  const { types, reasons, other } = readDescriptions<{
    types: Descriptions;
    reasons: Record<string, Descriptions>;
    other: string[];
  }>('conditions.yaml');
  const { transitions } = readDescriptions<{ transitions: Descriptions }>('events.yaml');
  const sources = all.filter(({ path }) => writesStatus.test(path));
  const required = contexts
    .flatMap((context) => namesIn(sources, RegExp(context.source + word, 'g')))
    .filter((name) => !other.includes(name));
  const described = [types, transitions, ...Object.values(reasons)].flatMap(Object.keys);

  const enginesWith = (name: string): string => {
    const engines = sources.filter(({ text }) => text.includes(`'${name}'`)).map(engineOf);
    return engines.includes(undefined) ? '' : [...new Set(engines)].join(', ');
  };
  const tableOf = (head: string, descriptions: Descriptions) =>
    table(
      [head, 'Only for', 'Meaning'],
      Object.entries(descriptions).map(([name, meaning]) => [code(name), enginesWith(name), meaning]),
    );
  return {
    text: page(
      'deploy/docs/conditions.yaml',
      'Conditions and reasons',
      'A reason appears in conditions, in `quorate events` and in decision records. Most name the situation that a reconcile found. See also [troubleshooting](../operations/troubleshooting.md).',
      '## Condition types',
      tableOf('Type', types),
      ...Object.entries(reasons).flatMap(([title, some]) => [`## ${title}`, tableOf('Reason', some)]),
    ),
    problems: mismatches('conditions.yaml', described, required, namesIn(sources, RegExp(word, 'g'))),
  };
}
