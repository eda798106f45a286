import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectKube } from '../../../libs/kube/client.ts';
import { resourceTypes } from '../../../libs/kube/object.ts';
import { serviceHosts } from '../../../libs/sandbox/node/hosts.ts';
import { entriesOf } from '../../explore/checks/objects.ts';
import { judgeWrites } from '../../explore/checks/writes.ts';
import type { Binding } from '../../explore/clients/driver.ts';
import { Application } from '../../explore/run/application.ts';
import type { Seen } from '../cluster.ts';
import { conditionOf } from '../stage.ts';
import type { Lifecycle } from './lifecycle.ts';

/** Reads back from the cluster of this name, and returns all its values. */
export type Verify = (cluster: string) => Promise<string[]>;

/** The explorer's clients, for an end-to-end test. They begin once the cluster is available. */
export interface Clients {
  /** Waits for the next write. */
  goOn(): Promise<unknown>;
  /** Verifies later what has been acknowledged by now. */
  remember(): Verify;
  /** After a restore in place. */
  forget(): void;
  /** No check looks for these. */
  insert(entries: Record<string, string>): Promise<unknown>;
  pause(isPaused: boolean): Promise<void>;
  /** The longest pause of writes since the last call. */
  takePauseMs(): number;
  stop(): Promise<void>;
}

const limitMs = 300_000;

export function startClients(
  { stage, watched }: Seen,
  name: string,
  { engine, port, spec, members }: Lifecycle,
): Clients {
  const { namespace, kubeconfigPath } = stage;
  const kube = connectKube({ id: 'local', kubeconfigPath });
  const application = new Application({ name, namespace, engine: { name: engine } }, () => undefined);
  const known = new Set([name]);
  let [isWriting, isStopped] = [false, false];
  let lastError: unknown;

  async function bindingOf(cluster: string): Promise<Binding> {
    // The first releases lack the Secret, or some of its keys.
    const host = `${cluster}-client.${namespace}.svc`;
    const defaults = { host, port: String(port), ...(Object(spec).shards > 1 && { 'cluster.nodes': host }) };
    return { ...defaults, ...entriesOf(await kube.get(resourceTypes.secret, namespace, `${cluster}-app`)) };
  }

  async function publishAddresses(): Promise<void> {
    const binding = await bindingOf(name);
    const hosts = serviceHosts(
      [...known].flatMap(watched.services),
      [...known].flatMap(watched.pods),
      namespace,
    );
    await application.refresh(binding, hosts);
  }

  async function refresh(): Promise<void> {
    await publishAddresses();
    if (isWriting || conditionOf(watched.resource(name), 'Available')?.status !== 'True') return;
    await application.prepare(members);
    await application.startWriting();
    isWriting = true;
  }

  const note = (error: unknown): undefined => {
    lastError = error;
  };

  async function retried<Answer>(what: string, work: () => Promise<Answer | false>): Promise<Answer> {
    for (const endMs = Date.now() + limitMs; Date.now() < endMs; await sleep(500)) {
      const answer = await work().catch(note);
      if (answer) return answer;
    }
    throw new Error(`${name}: ${what}: ${application.pool.outage?.error ?? lastError}`, { cause: lastError });
  }

  const running = (async () => {
    for (; !isStopped; await sleep(1000)) if (watched.resource(name)) await refresh().catch(note);
  })();

  return {
    goOn(before = application.acknowledged.length) {
      return retried('no write is acknowledged', async () => application.acknowledged.length > before);
    },
    remember(writes = [...application.acknowledged]) {
      return async (cluster) => {
        known.add(cluster);
        const stored = await retried(`${cluster} cannot be read`, async () => {
          // An App is read from the members that its name resolves to, and one may have just returned.
          await publishAddresses();
          return application.readAll(await bindingOf(cluster));
        });
        assert.deepEqual(judgeWrites(writes, stored), []);
        return Object.values(stored);
      };
    },
    forget() {
      application.acknowledged = [];
    },
    insert: (entries) => retried('it takes no data', () => application.insert(entries).then(() => true)),
    pause: (isPaused) => application.pause(isPaused),
    takePauseMs() {
      const { longestPauseMs } = application;
      application.longestPauseMs = 0;
      return longestPauseMs;
    },
    async stop() {
      if (isStopped) return;
      isStopped = true;
      application.stop();
      await running;
      await kube.close();
    },
  };
}
