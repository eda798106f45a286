import { globSync, readFileSync } from 'node:fs';
import type { Command } from 'commander';
import { z } from 'zod';
import { values } from '../../deploy/chart/values.ts';
import { listedReasons, usersOf } from '../../deploy/docs/conditions.ts';
import { readDescriptions, readSources } from '../../deploy/docs/sources.ts';
import { engines } from '../../libs/engines/index.ts';
import { crdOf } from '../../libs/kube/crd.ts';
import { decisionSchema } from '../../libs/reconciler/decision.ts';
import { sourceOf } from '../../libs/sdk/moved.ts';
import { createMetrics } from '../../libs/service/metrics.ts';
import { createProgram } from '../../services/cli/program.ts';
import { apiOf, type Sources } from '../../services/console/server/api.ts';
import { jsonOutputs } from './json-outputs.ts';

/** The public surface of Quorate as it is now, one promise a line. surface.txt has what was ever promised. */
export async function surface(): Promise<string[]> {
  const { questions, streams } = apiOf({} as Sources);
  const lines = [
    ...engines.flatMap(({ resource }) => crdLines(crdOf(resource) as unknown as Crd)),
    ...schemaLines('value ', z.toJSONSchema(values, { io: 'input' }) as Schema),
    ...schemaLines('record ', z.toJSONSchema(decisionSchema, { io: 'input' }) as Schema),
    ...createProgram().commands.flatMap(flagLines),
    ...engines.flatMap(({ steps }) => Object.keys(steps).map((step) => `step ${step}`)),
    ...createMetrics('any')
      .getMetricsAsArray()
      .map(({ name }) => `metric ${name}`),
    ...Object.keys({ ...questions, ...streams }).map((name) => `route /api/${name}`),
    ...spelledOut(),
    ...reasons().map((name) => `reason ${name}`),
    ...(await documentedImports()),
    ...Object.entries(await jsonOutputs()).flatMap(([command, output]) =>
      pathsOf(output).map((path) => `json ${command} ${path}`),
    ),
  ];
  return [...new Set(lines)].sort();
}

export const surfaceFile = 'test/compat/surface.txt';

export const promised = (): string[] => readFileSync(surfaceFile, 'utf8').split('\n').filter(Boolean);

/** The lines of `all` that `some` lacks. */
export const lacking = (all: string[], some: string[]): string[] => [
  ...new Set(all).difference(new Set(some)),
];

/** How a field's line may change, because the field then takes more. */
const widenings: [from: string, to: string][] = [
  [' required ', ' '],
  ['pattern="^[a-z][a-z0-9_]*$"', 'pattern="^[a-z][a-z0-9_-]*$"'],
  ['pattern="^[a-z][a-z0-9_]*$"', 'pattern="^[A-Za-z][A-Za-z0-9_-]*$"'],
  ['pattern="^[a-z][a-z0-9_-]*$"', 'pattern="^[A-Za-z][A-Za-z0-9_-]*$"'],
  ['minimum=3 ', 'minimum=1 '],
];

/** The promises that the present lines do not keep. */
export const broken = (promises: string[], present: string[]): string[] =>
  lacking(promises, present).filter(
    (line) => !widenings.some(([from, to]) => present.includes(line.replace(from, to))),
  );

export interface Schema {
  properties?: Record<string, Schema>;
  items?: Schema;
  required?: string[];
  enum?: unknown[];
  [keyword: string]: unknown;
}

export interface Crd {
  metadata: { name: string };
  spec: {
    names: Record<string, string | string[]>;
    versions: {
      name: string;
      schema: { openAPIV3Schema: Schema };
      additionalPrinterColumns?: { name: string }[];
    }[];
  };
}

export function crdLines({ metadata, spec }: Crd): string[] {
  const crd = `crd ${metadata.name}`;
  return [
    ...Object.entries(spec.names).flatMap(([what, names]) =>
      [names].flat().map((name) => `${crd} ${what} ${name}`),
    ),
    ...spec.versions.flatMap(({ name, schema, additionalPrinterColumns = [] }) => [
      ...schemaLines(`${crd}/${name} `, schema.openAPIV3Schema),
      ...additionalPrinterColumns.map((column) => `${crd} column ${column.name}`),
    ]),
  ];
}

/** Default versions follow the databases' releases, see docs/reference/compatibility.md. */
const movingDefault = / (spec\.version|(nats|redis)\.image\.tag)$/;

function schemaLines(prefix: string, { properties = {}, required = [] }: Schema): string[] {
  return Object.entries(properties).flatMap(([name, node]) => {
    const path = `${prefix}${name}`;
    const kept = [
      'type',
      'minimum',
      'maximum',
      'maxLength',
      'pattern',
      ...(movingDefault.test(path) ? [] : ['default']),
    ];
    const report = kept.flatMap((keyword) =>
      node[keyword] === undefined ? [] : `${keyword}=${JSON.stringify(node[keyword])}`,
    );
    return [
      [path, ...(required.includes(name) ? ['required'] : []), ...report].join(' '),
      ...(node.enum ?? []).map((value) => `${path} takes ${value}`),
      ...schemaLines(node.items ? `${path}[].` : `${path}.`, node.items ?? node),
    ];
  });
}

function flagLines(command: Command): string[] {
  const name = `command ${command.name()}`;
  const flags = command.options.flatMap(({ short, long, defaultValue }) => [
    ...[short, long].flatMap((flag) => (flag ? `${name} ${flag}` : [])),
    ...(defaultValue === undefined ? [] : [`${name} ${long} default=${defaultValue}`]),
  ]);
  return [name, ...flags];
}

/** Of plans, conditions and Events, and the types of conditions. */
function reasons(): string[] {
  const { transitions } = readDescriptions<{ transitions: object }>('events.yaml');
  // 0.2.0 also listed phases and words of Kubernetes as reasons.
  const earlier = promised().flatMap((line) =>
    line.startsWith('reason ') ? line.slice('reason '.length) : [],
  );
  const sources = readSources();
  return [...listedReasons, ...Object.keys(transitions), ...earlier].filter(
    (name) => usersOf(name, sources).length > 0,
  );
}

/** Items with no run-time list are found by patterns in the source. */
const spellings: Record<string, RegExp> = {
  key: /'(quorate\.io\/[a-z-]+|etcd\.version)'/g,
  metric: /['`](quorate_[a-z_]*[a-z])['`]/g,
  variable: /\b((?:QUORATE|NATS|REDIS)_[A-Z_]+)(?::(?! entry| JSON)|'\])/g,
  error: /^ +([A-Z_]+): entry\(/gm,
};

const notPublic = /\.test\.ts$|\/(testing|sandbox|simulator|page)\/|simulator\.ts$/;

function spelledOut(): string[] {
  const files = globSync('{libs,services}/**/*.ts').filter((path) => !notPublic.test(path));
  return files.flatMap((path) => {
    const text = readFileSync(path, 'utf8');
    return Object.entries(spellings).flatMap(([what, pattern]) =>
      [...text.matchAll(pattern)].map(([, name]) => `${what} ${name}`),
    );
  });
}

/** The exports of the two entries, and what surface.txt promises of other modules, as far as it is still exported. */
async function documentedImports(): Promise<string[]> {
  const entries = ['quorate', 'quorate/sdk'];
  const listed = new Set(promised().filter((line) => line.startsWith('import ')));
  const specifiers = new Set([...entries, ...[...listed].map((line) => line.split(' ')[1] ?? '')]);
  const exported = [...specifiers].map(async (specifier) =>
    Object.keys(await import(`../../${sourceOf(specifier)}`))
      .map((name) => `import ${specifier} ${name}`)
      .filter((line) => entries.includes(specifier) || listed.has(line)),
  );
  return (await Promise.all(exported)).flat();
}

/** These keys hold user data, or a status that the CRDs describe. */
const opaque = ['before', 'after', 'status'];

function pathsOf(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => pathsOf(item, `${path}[]`));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([field, inner]) =>
    inner === undefined
      ? []
      : [
          `${path}.${field}`,
          ...(opaque.includes(field) || path.includes(`.${field}`) ? [] : pathsOf(inner, `${path}.${field}`)),
        ],
  );
}
