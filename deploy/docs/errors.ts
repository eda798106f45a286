import { code, page, table } from './markdown.ts';
import { engineOf, namesIn, type Reference, type Source } from './sources.ts';

const text = String.raw`(?:'([^'\n]+)'|"([^"\n]+)")`;
const entry = RegExp(String.raw`^ +(\w+): entry\(\s*(true|false),\s*${text},\s*${text},?\s*\)`, 'gm');

function rowsOf(source: Source): string[][] {
  return [...source.text.matchAll(entry)].map(([, name = '', retryable, ...texts]) => [
    code(name),
    retryable === 'true' ? 'yes' : 'no',
    ...texts.filter((each) => each !== undefined),
  ]);
}

/** docs/reference/errors.md: every `entry` of an error catalogue. */
export function errorsReference(sources: Source[]): Reference {
  const catalogues = sources.filter((source) => rowsOf(source).length > 0);
  const sections = [...Map.groupBy(catalogues, engineOf)].sort(
    ([one], [other]) => Number(one !== undefined) - Number(other !== undefined),
  );
  const documented = namesIn(catalogues, entry);
  return {
    text: page(
      'the error catalogues',
      'Error codes',
      'This page lists the error codes that appear in logs, decision records, metrics and traces. A transient error can go away without any action of yours. An error that is not listed here has the code `UNEXPECTED`, and counts as transient.',
      ...sections.flatMap(([engine, some]) => [
        `## ${engine ?? 'Quorate'}`,
        table(['Code', 'Transient', 'Message', 'What to do'], some.flatMap(rowsOf)),
      ]),
    ),
    problems: namesIn(sources, /^ +([A-Z0-9_]+): entry\(/gm)
      .filter((name) => !documented.includes(name))
      .map((name) => `error ${name}: give it a message and a help text, each one plain string`),
  };
}
