import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectNats } from '@nats-io/transport-node';
import { addressOf } from '../../../members/names.ts';
import type { Connection } from '../../../members/runtime.ts';
import { natsError } from '../errors.ts';
import { ports, type Said, system } from '../rules.ts';

/** What is asked of one member, over HTTP; and what only the system's own user may ask of NATS. */
export interface Member extends Connection<Said> {
  /** Takes the vote of a server that is gone for good. */
  removePeer(id: string): Promise<void>;
  /** Asks the others to take the streams of this member, which has this name. Answers those that it still has. */
  moveStreams(name: string): Promise<string[]>;
  /** The streams that it has a replica of, each after its account. */
  streams(): Promise<string[]>;
  /** How many streams there are on all members, also on those that are down. */
  countStreams(): Promise<number>;
  /** Resolves when every member should have answered its leader once more. */
  heartbeat(): Promise<void>;
}

/** The fields of `/jsz` that matter here. */
interface Monitored {
  /** In bytes. */
  storage?: number;
  config?: { max_storage: number };
  meta_cluster?: {
    cluster_size: number;
    leader?: string;
    /** The id of the leader. */
    peer?: string;
    /** The others, as the leader knows them; `active` is how long ago each was heard, in nanoseconds, and 0 if never. */
    replicas?: { name: string; peer: string; active: number }[];
  };
  account_details?: { name: string; stream_detail?: { name: string }[] }[];
}

/** NATS' numbers for what has been done already. */
const done = { notMember: 10044, moveInProgress: 10124 };

/** How long NATS may take to answer a request, in milliseconds. */
const timeout = 1000;

/** A leader asks its peers each second. Who has not answered for so long is silent, in milliseconds. */
const silentAfterMs = 3000;

/** A message is refused if it would pass the limit, so the limit itself may never be reached. */
const fullShare = 0.99;

export function connectMember(ip: string, signal: AbortSignal): Member {
  async function ask<Body>(path: string): Promise<{ ok: boolean; body: Body }> {
    const response = await fetch(`http://${addressOf(ip, ports.monitor)}/${path}`, { signal });
    return { ok: response.ok, body: (await response.json()) as Body };
  }

  async function request(subject: string, body: object, doneAlready: number): Promise<void> {
    const servers = addressOf(ip, ports.client);
    const client = await connectNats({ servers, ...system, timeout, reconnect: false });
    try {
      const reply = await client.request(subject, JSON.stringify(body), { timeout });
      const { error } = reply.json<{ error?: { err_code: number; description: string } }>();
      if (error && error.err_code !== doneAlready)
        throw natsError('NATS_REFUSED', `${subject}: ${error.description}`);
    } finally {
      await client.close();
    }
  }

  async function listStreams(): Promise<string[]> {
    const { body } = await ask<Monitored>('jsz?streams=true');
    return (body.account_details ?? []).flatMap(({ name: account, stream_detail: some = [] }) =>
      some.map(({ name }) => `${account}.${name}`),
    );
  }

  return {
    async look() {
      const [health, { body }, server] = await Promise.all([
        ask<{ error?: string }>('healthz'),
        ask<Monitored>('jsz'),
        ask<{ start: string }>('varz'),
      ]);
      const { meta_cluster: group, storage = 0, config } = body;
      if (!group) throw new Error('JetStream has not started yet');
      const { cluster_size: voters, leader = '', peer = '', replicas } = group;
      const others = replicas?.map(({ name, peer: id, active }) => {
        const unheardMs = active === 0 ? Date.now() : active / 1e6;
        // To the second, since it must not change while nothing happens.
        const silentSinceMs = Math.round((Date.now() - unheardMs) / 1000) * 1000;
        return { id, name, ...(unheardMs > silentAfterMs && { silentSinceMs }) };
      });
      return {
        isCurrent: health.ok,
        isLed: leader !== '',
        startedAtMs: Date.parse(server.body.start),
        voters,
        ...(health.body.error && { complaint: health.body.error }),
        ...(config && storage > 0 && storage >= fullShare * config.max_storage && { isAtLimit: true }),
        ...(others && { peers: [{ id: peer, name: leader }, ...others] }),
      };
    },
    removePeer: (id) => request('$JS.API.SERVER.REMOVE', { peer_id: id }, done.notMember),
    streams: listStreams,
    async countStreams() {
      const client = await connectNats({ servers: addressOf(ip, ports.client), timeout, reconnect: false });
      try {
        const { total, error } = (await client.request('$JS.API.STREAM.NAMES', '{}', { timeout })).json<{
          total: number;
          error?: { description: string };
        }>();
        if (error) throw natsError('NATS_REFUSED', error.description);
        return total;
      } finally {
        await client.close();
      }
    },
    async moveStreams(server) {
      const streams = await listStreams();
      for (const stream of streams)
        await request(`$JS.API.ACCOUNT.STREAM.MOVE.${stream}`, { server }, done.moveInProgress);
      return streams;
    },
    heartbeat: () => sleep(1000, undefined, { signal }),
  };
}
