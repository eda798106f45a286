import { CommanderError } from 'commander';
import type { z } from 'zod';
import { values } from '../../../deploy/chart/values.ts';
import { engines } from '../../../libs/engines/index.ts';
import { crdOf } from '../../../libs/kube/crd.ts';
import { definitionsOf } from '../../../libs/reconciler/definitions.ts';
import { applyDefaults, prune } from '../../../libs/sandbox/api/schema.ts';
import { compileSchema } from '../../../libs/sandbox/api/validation.ts';
import { commandFirst } from '../../../services/cli/kubectl-flags.ts';
import { createProgram } from '../../../services/cli/program.ts';
import type { Manual } from './read.ts';
import type { Crd, Entry } from './reference.ts';

/** Something that an earlier manual shows, and that fails, has gone or has another default today. */
export interface Break {
  problem: string;
  /** What one of the upgrade steps must name. */
  names: string[];
}

interface Manifest {
  apiVersion?: string;
  kind?: string;
  spec?: object;
}

interface Refusal {
  field: string;
  message: string;
}

/** zod reports unknown fields at their parent. */
const refusalsOf = (issues: z.core.$ZodIssue[] = [], ...parent: string[]): Refusal[] =>
  issues.flatMap((issue) => {
    const path = [...parent, ...issue.path.filter((key) => typeof key === 'string')];
    const paths = issue.code === 'unrecognized_keys' ? issue.keys.map((key) => [...path, key]) : [path];
    return paths.map((each) => ({ field: each.join('.'), message: issue.message }));
  });

/** What the API server would refuse or drop, and what Quorate would then refuse. */
const checks = new Map(
  definitionsOf(engines).map((definition) => {
    const schema = (crdOf(definition) as unknown as Crd).spec.versions[0].schema.openAPIV3Schema;
    let validate: ReturnType<typeof compileSchema> | undefined;
    const check = ({ spec = {} }: Manifest): Refusal[] => {
      validate ??= compileSchema(schema);
      const unknown: string[] = [];
      const causes = validate(applyDefaults(prune({ spec }, schema, unknown), schema));
      const ofServer = [
        ...unknown.map((field) => ({ field, message: 'unknown field' })),
        ...causes.map(({ field = '', message }) => ({ field, message })),
      ];
      return ofServer.length > 0
        ? ofServer
        : refusalsOf(definition.spec.safeParse(spec).error?.issues, 'spec');
    };
    return [`${definition.group}/${definition.version} ${definition.kind}`, check];
  }),
);

/** A kind that has gone is found in the reference. */
export function refusedManifests(manifests: Manual['manifests']): Break[] {
  return manifests.flatMap(({ file, object }) => {
    const { apiVersion, kind }: Manifest = object;
    const refusals = kind
      ? (checks.get(`${apiVersion} ${kind}`)?.(object) ?? [])
      : refusalsOf(values.safeParse(object).error?.issues);
    return refusals.map(({ field, message }) => ({
      problem: `${file}: ${kind ?? 'chart value'} ${field}: ${message}`,
      names: [field.replaceAll(/\[\d+\]/g, '')],
    }));
  });
}

export function refusedCommands(commands: Manual['commands']): Break[] {
  return commands.flatMap(({ file, args }) => {
    const ordered = commandFirst(args);
    const refusal = usageError(ordered);
    if (refusal === undefined) return [];
    const flag = /'(--?[\w-]+)/.exec(refusal)?.slice(1) ?? [];
    return {
      problem: `${file}: quorate ${args.join(' ')}: ${refusal}`,
      names: [...ordered.slice(0, 1), ...flag],
    };
  });
}

function usageError(args: string[]): string | undefined {
  const parsed = new Error('parsed');
  // The program's hook runs before those of its commands, so nothing is connected to or run.
  const program = createProgram().hook('preAction', () => {
    throw parsed;
  });
  for (const command of [program, ...program.commands])
    command.configureOutput({ writeOut: () => {}, writeErr: () => {} });
  try {
    program.parse(args, { from: 'user' });
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? undefined : error.message;
    if (error !== parsed) throw error;
  }
  return undefined;
}

export function changedEntries(earlier: Entry[], present: Entry[]): Break[] {
  const keyOf = ({ where, names }: Entry): string => `${where}: ${names.join(' ')}`;
  const byKey = Map.groupBy(present, keyOf);
  const gone = new Set(earlier.map(keyOf).filter((key) => !byKey.has(key)));
  // The fields of a field, and the flags of a command, go with it.
  const isParentGone = (key: string): boolean => gone.has(key.replace(/[. ][^. ]*$/, ''));
  return earlier.flatMap((entry) => {
    const key = keyOf(entry);
    const now = byKey.get(key);
    if (!now) return isParentGone(key) ? [] : { problem: `${key} has gone`, names: entry.names };
    if (now.some((each) => each.default === entry.default)) return [];
    const change = `${entry.default ?? 'none'} to ${now[0]?.default ?? 'none'}`;
    return { problem: `${key}: the default has changed from ${change}`, names: entry.names };
  });
}
