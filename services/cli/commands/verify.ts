import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import { messageOf, QuorateError } from '../../../libs/errors/catalogue.ts';
import { compare, extentOf } from '../../../libs/members/contents/compare.ts';
import type { ContentsDriver } from '../../../libs/reconciler/contents.ts';
import { exitCodes } from '../daily/run.ts';
import { type ClusterOptions, clusterCommand, type NamedCluster, withCluster } from '../remote/cluster.ts';
import { type Members, reachMembers } from '../remote/members.ts';

const help = `
Compares schema, users, rights and a checksum of all data: of two clusters, or of each member with its
primary. It reads through "kubectl port-forward", and changes nothing. To limit the load, it reads only
half of the time. Clients may keep writing: the output names the data that changed during every read.
A copy that lags by seconds counts as different.
Exit code: 0 no difference, 1 a difference, or something could not be read.

Examples:
  quorate verify orders
  quorate verify orders staging/orders`;

export function addVerify(program: Command): void {
  clusterCommand(program, 'verify')
    .description('compare the data of two clusters, or of the members of one')
    .argument('[copy]', 'the other cluster: <namespace>/<name> or <name>')
    .addHelpText('after', help)
    .action((text: string, other: string | undefined, options: ClusterOptions) =>
      withCluster(text, options, async (cluster) => {
        const { engine, namespace } = cluster.key;
        if (other === undefined) return verify(cluster, undefined);
        const key = other.split('/').length > 2 ? other : `${engine}/${other}`;
        return withCluster(key, { ...options, namespace }, (copy) => verify(cluster, copy));
      }),
    );
}

const refusal = (text: string): QuorateError => new QuorateError('COMMAND_REFUSED', text);

async function verify(cluster: NamedCluster, other: NamedCluster | undefined): Promise<void> {
  const { name, copying } = cluster.engine;
  const driver = await copying?.contents?.();
  if (!driver) throw refusal(`Quorate cannot read the data of ${name}`);
  if (other && other.engine.name !== name) throw refusal('the two clusters are of different kinds');
  if (!other && !driver.replicaSets)
    throw refusal(`one member of ${name} cannot be read alone: name a second cluster`);
  const ended = new AbortController();
  setMaxListeners(0, ended.signal);
  try {
    const own = await reachMembers(cluster, ended.signal);
    const pairs: [Members, Members][] = other
      ? [[own, await reachMembers(other, ended.signal)]]
      : await memberPairs(driver, own);
    const unready = other ? [] : own.unready;
    if (pairs.length + unready.length === 0) throw refusal(`${own.name} has no replica to compare`);
    for (const member of unready) console.log(`${member} is not ready, and cannot be read.`);
    let isEqual = unready.length === 0;
    for (const pair of pairs) isEqual = (await areEqual(driver, ...pair)) && isEqual;
    process.exitCode = isEqual ? exitCodes.done : exitCodes.failed;
  } finally {
    ended.abort();
  }
}

async function memberPairs({ replicaSets }: ContentsDriver, all: Members): Promise<[Members, Members][]> {
  const alone = (host: string): Members => ({ ...all, name: host.split('.')[0] ?? host, hosts: [host] });
  const sets = (await replicaSets?.(all.hosts, all.access)) ?? [];
  return sets.flatMap(([primary = '', ...replicas]) =>
    replicas.map((host): [Members, Members] => [alone(primary), alone(host)]),
  );
}

/** How long it reads and then rests, and how long a replica gets before it is read again. */
const turnMs = 1000;

/** A port-forward to a busy node drops a connection now and then. */
const maxAttempts = 3;

async function areEqual(driver: ContentsDriver, one: Members, other: Members, attempt = 1): Promise<boolean> {
  const { open } = driver;
  let [restedMs, shown] = [Date.now(), ''];
  async function pace(activity: string): Promise<void> {
    if (Date.now() - restedMs < turnMs) return;
    if (activity !== shown) console.error(activity);
    await sleep(turnMs);
    [restedMs, shown] = [Date.now(), activity];
  }
  const both = `${one.name} and its copy ${other.name}`;
  try {
    const [source, copy] = [await open(one.hosts, one.access), await open(other.hosts, other.access)];
    const catchUp = () => sleep(turnMs, true);
    const { differences, skipped, objects, tables } = await compare({
      source,
      copy,
      catchUp,
      pace,
      compared: new Map(),
      isAtRest: false,
    });
    console.log(
      differences.length > 0 ? `${both} differ:` : `${both} are equal: ${extentOf({ objects, tables })}.`,
    );
    for (const line of [...differences, ...skipped.map((text) => `not compared: ${text}`)])
      console.log(`  ${line}`);
    return differences.length === 0;
  } catch (error) {
    if (attempt < maxAttempts && /time ?out|timed ?out|ECONNRESET/i.test(messageOf(error))) {
      console.error(`${both}: ${messageOf(error)}; trying again`);
      return areEqual(driver, one, other, attempt + 1);
    }
    console.log(`${both} cannot be compared: ${messageOf(error)}`);
    return false;
  }
}
