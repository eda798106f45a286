import { code, page, table } from './markdown.ts';
import { mismatches, namesIn, type Reference, readDescriptions, type Source } from './sources.ts';

/** docs/reference/labels-and-annotations.md. */
export function labelsReference(sources: Source[]): Reference {
  const sections = readDescriptions<Record<string, Record<string, string>>>('labels.yaml');
  return {
    text: page(
      'deploy/docs/labels.yaml',
      'Labels and annotations',
      'Every object that Quorate creates for a cluster has the label `app.kubernetes.io/managed-by=quorate`. Do not edit the internal annotations.',
      ...Object.entries(sections).flatMap(([title, keys]) => [
        `## ${title}`,
        table(
          ['Key', 'Meaning'],
          Object.entries(keys).map(([key, meaning]) => [code(`quorate.io/${key}`), meaning]),
        ),
      ]),
    ),
    problems: mismatches(
      'labels.yaml',
      Object.values(sections).flatMap(Object.keys),
      namesIn(sources, /'quorate\.io\/([a-z-]+)'/g),
    ),
  };
}
