import { z } from 'zod';
import { messageOf } from '../../errors/catalogue.ts';
import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import type { Facts } from '../facts/facts.ts';
import { entriesOf } from '../objects/secret.ts';
import type { Template } from '../rules.ts';
import { keyName } from '../spec/fields.ts';
import type { Setup } from './setup.ts';

/** Init SQL in Secrets and ConfigMaps. A plan has only their names and versions. The step reads the text. */

const objectName = z.string().min(1).max(253).optional();

const source = z
  .object({
    secret: objectName.describe('A Secret in this namespace.'),
    configMap: objectName.describe('A ConfigMap in this namespace.'),
    key: keyName.describe('The key with the SQL.'),
  })
  .refine(({ secret, configMap }) => (secret === undefined) !== (configMap === undefined), {
    error: 'name exactly one of secret and configMap',
  });

export type InitSqlSource = z.infer<typeof source>;

/** A Database resource has neither field: its team could gain a right by each. */
export const ownersInitSql = z.object({
  initSqlFrom: z
    .array(source)
    .max(20)
    .optional()
    .describe('More init SQL, from Secrets and ConfigMaps. It runs after initSql, in this order.'),
  initSqlAsSuperuser: z
    .boolean()
    .optional()
    .describe("Runs the init SQL as the built-in superuser, and not as the database's owner."),
});

/** By `titleOf`: the resourceVersion of each source, or why it cannot be used. */
export type InitSqlSourcesFact = Record<string, { version: string } | { problem: string }>;

export const titleOf = ({ secret, configMap, key }: InitSqlSource): string =>
  `key "${key}" of ${secret === undefined ? `ConfigMap ${configMap}` : `Secret ${secret}`}`;

type Reading = Pick<ObserveContext, 'key' | 'kube' | 'signal'>;

type Reader = (from: InitSqlSource) => Promise<{ sql: string; version: string } | { problem: string }>;

/** Gets each Secret and ConfigMap once, however many of its keys are read. */
function createReader({ key: { namespace }, kube, signal }: Reading): Reader {
  const objects = new Map<string, Promise<KubeObject | undefined>>();
  return async (from) => {
    const { secret, configMap = '', key } = from;
    const [type, name] =
      secret === undefined ? [resourceTypes.configMap, configMap] : [resourceTypes.secret, secret];
    const id = `${type.kind}/${name}`;
    if (!objects.has(id)) objects.set(id, kube.get(type, namespace, name, signal));
    const object = await objects.get(id);
    const entries: Record<string, string> =
      secret === undefined ? Object(object?.['data']) : entriesOf(object);
    const sql = Object.hasOwn(entries, key) ? entries[key] : undefined;
    if (sql === undefined) return { problem: `the ${titleOf(from)} does not exist` };
    if (!/^[^\0]+$/.test(sql)) return { problem: `the ${titleOf(from)} is empty, or is no text` };
    return { sql, version: object?.metadata.resourceVersion ?? '' };
  };
}

export async function observeInitSqlSources(
  context: Reading,
  template: Template,
): Promise<Pick<Facts, 'initSqlSources'>> {
  const sources = [template, ...(template.databases ?? [])].flatMap(({ initSqlFrom = [] }) => initSqlFrom);
  const read = createReader(context);
  const found = sources.map(async (from) => {
    const state = await read(from).catch((error: unknown) => {
      context.signal.throwIfAborted();
      return { problem: `the ${titleOf(from)} could not be read: ${messageOf(error)}` };
    });
    return [titleOf(from), 'problem' in state ? state : { version: state.version }] as const;
  });
  return found.length > 0 ? { initSqlSources: Object.fromEntries(await Promise.all(found)) } : {};
}

/** Appends the SQL of the sources to `initSql`. `undefined` if one of them has gone since the plan. */
export async function withSourcesRead(setup: Setup, context: Reading): Promise<Setup | undefined> {
  const states = await Promise.all((setup.initSqlFrom ?? []).map(createReader(context)));
  const scripts = states.flatMap((state) => ('sql' in state ? state.sql : []));
  return scripts.length < states.length ? undefined : { ...setup, initSql: [...setup.initSql, ...scripts] };
}

export const hasSecretSql = ({ initSqlFrom = [] }: Setup): boolean =>
  initSqlFrom.some(({ secret }) => secret !== undefined);

/** What is stored after a failure, and shown in the status. A server quotes the SQL and its values, so that part is cut for a Secret's. */
export function failureOf(setup: Setup, error: unknown): string {
  const message = messageOf(error);
  const shown = hasSecretSql(setup) ? message.replace(/["'`(](.*["'`)]|.*)/s, '…') : message;
  return `${setup.attempt} ${shown.slice(0, 500)}`;
}
