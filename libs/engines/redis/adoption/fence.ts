import {
  compareVersions,
  type Fence,
  type SourceLink,
  type SourceServer,
} from '../../../sdk/internal/plan.ts';
import { ownClientName } from '../client/client-sessions.ts';
import { fieldOf } from '../facts.ts';
import { atSource, type Session } from '../source/sessions.ts';
import { allSentinels, disarm, rearm } from './sentinels.ts';

/**
 * The fence of an adopted source. A paused write is never run, so a client can send it again. Before 6.2 only reads could be
 * paused too, so such a server refuses writes for want of replicas. Neither survives a restart. Its Sentinels are disarmed first.
 */

const pauseMs = 7 * 86_400_000;

/** It is added to the source's own number, which so is kept. */
const manyReplicas = 1_000_000;

/** Replicas, and connections that have had no time to give their name or to ask for a sync. Their writes are fenced too. */
const spared = RegExp(` (name=${ownClientName}|age=0|flags=\\w*S\\w*)( |$)`);

const canPause = async ({ call }: Session): Promise<boolean> =>
  compareVersions(fieldOf(await call<string>('INFO', 'server'), 'redis_version') ?? '0', '6.2') >= 0;

async function requireReplicas({ call }: Session, added: number): Promise<void> {
  const [, present] = await call<string[]>('CONFIG', 'GET', 'min-slaves-to-write');
  await call('CONFIG', 'SET', 'min-slaves-to-write', (Number(present) % manyReplicas) + added);
}

async function pauseWrites(source: Session): Promise<void> {
  const { call } = source;
  await ((await canPause(source))
    ? call('CLIENT', 'PAUSE', pauseMs, 'WRITE')
    : requireReplicas(source, manyReplicas));
  const clients = (await call<string>('CLIENT', 'LIST')).split('\n').filter((line) => !spared.test(line));
  const ids = clients.flatMap((line) => /^id=(\d+)/.exec(line)?.[1] ?? []);
  await Promise.all(ids.map((id) => call('CLIENT', 'KILL', 'ID', id)));
}

async function resumeWrites(source: Session): Promise<void> {
  await ((await canPause(source)) ? source.call('CLIENT', 'UNPAUSE') : requireReplicas(source, 0));
}

export function fenceOf(link: Pick<SourceLink, 'server' | 'companion' | 'signal'>): Fence {
  /** The IPs of the Sentinels, by the address under which they were announced. */
  const ips = new Map<string, string | undefined>();

  async function atSentinels(
    run: (server: SourceServer, announced: string) => Promise<unknown>,
  ): Promise<void> {
    const { companion } = link;
    const servers = companion ? await allSentinels(companion) : [];
    const results = await Promise.allSettled(
      servers.map((server, index) => {
        const announced = `${server.host}:${server.port}`;
        // The first is behind the Service that stays with the source.
        return run({ ...server, host: (index > 0 && ips.get(announced)) || server.host }, announced);
      }),
    );
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }

  return {
    close: () =>
      atSource(link, async (source) => {
        const runId = link.companion && fieldOf(await source.call<string>('INFO', 'server'), 'run_id');
        await atSentinels(async (server, announced) => ips.set(announced, await disarm(server, runId)));
        await pauseWrites(source);
      }),
    async open() {
      try {
        await atSource(link, resumeWrites);
      } finally {
        // Above all if the source is down.
        ips.clear();
        await atSentinels(rearm);
      }
    },
  };
}
