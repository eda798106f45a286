import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { Schema } from '../../../libs/sandbox/api/schema.ts';

/** One thing that the generated reference lists: a field, a flag, a chart value, a metric, a reason and so on. */
export interface Entry {
  /** The page, or the kind. */
  where: string;
  /** What a changelog calls it: one name, or a command and its flag, or a field and one of its values. */
  names: string[];
  default?: string;
}

const tablePages = [
  'chart-values',
  'conditions',
  'decision-record',
  'errors',
  'events',
  'labels-and-annotations',
  'metrics',
  'settings',
];

/** The generated reference of the checkout in `root`. Fields come from the CRDs, since crds.md spells out a shared field only once. */
export function referenceOf(root: string): Entry[] {
  const read = (path: string): string => readFileSync(join(root, path), 'utf8');
  return [
    ...globSync('deploy/crds/*.yaml', { cwd: root })
      .sort()
      .flatMap((path) => crdEntries(parse(read(path)))),
    ...cliEntries(read('docs/reference/cli.md')),
    ...tablePages.flatMap((page) => tableEntries(page, read(`docs/reference/${page}.md`))),
  ];
}

export interface Crd {
  spec: {
    names: { kind: string; plural: string; singular: string; shortNames?: string[] };
    versions: [{ schema: { openAPIV3Schema: Schema } }];
  };
}

function crdEntries({ spec: { names, versions } }: Crd): Entry[] {
  const { kind: where, plural, singular, shortNames = [] } = names;
  const fields = ({ properties = {} }: Schema, prefix: string): Entry[] =>
    Object.entries(properties).flatMap(([name, field]) => {
      const path = prefix + name;
      const inner = field.items ?? field;
      return [
        {
          where,
          names: [path],
          ...(field.default !== undefined && { default: JSON.stringify(field.default) }),
        },
        ...((inner['enum'] ?? []) as unknown[]).map((value) => ({ where, names: [path, String(value)] })),
        ...fields(inner, `${path}.`),
      ];
    });
  return [
    ...[plural, singular, ...shortNames].map((name) => ({ where, names: [name] })),
    ...fields(versions[0].schema.openAPIV3Schema, ''),
  ];
}

function cliEntries(page: string): Entry[] {
  return [...page.matchAll(/^## quorate (\S+)\n(.*?)^```$/gms)].flatMap(([, command = '', help = '']) => {
    const options = /^Options:\n(.*?)(\n\n|$(?!\n.))/ms.exec(help)?.[1] ?? '';
    const flags = options.split(/^ {2}(?=-)/m).flatMap((option) => {
      const value = /default: ([^)]*)\)/.exec(option.replaceAll(/\s+/g, ' '))?.[1];
      return (/^(-\w, )?[\w-]+/.exec(option)?.[0].split(', ') ?? []).map((flag) => ({
        where: 'cli',
        names: [command, flag],
        ...(value !== undefined && { default: value }),
      }));
    });
    return [{ where: 'cli', names: [command] }, ...flags];
  });
}

/** A row names its subject in its first cell, as code. */
function tableEntries(where: string, page: string): Entry[] {
  return (page.match(/(^\|.*\n)+/gm) ?? []).flatMap((table) => {
    const [head = [], , ...rows] = table
      .trim()
      .split('\n')
      .map((line) => line.slice(1, -1).split(/(?<!\\)\|/));
    const column = head.findIndex((title) => title.trim().toLowerCase() === 'default');
    return rows.flatMap((row) => {
      const value = row[column]?.trim();
      return [...(row[0] ?? '').matchAll(/`([^`]+)`/g)].map(([, name = '']) => ({
        where,
        names: [name.replaceAll('[]', '')],
        ...(value && { default: value }),
      }));
    });
  });
}
