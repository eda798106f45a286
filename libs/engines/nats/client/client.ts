import { setTimeout as sleep } from 'node:timers/promises';
import type { Connection, Credentials } from '../../../sdk/engine.ts';
import { addressOf, coarse, hasCpu, jsonOf, ownLoginOf, readingOfSilence } from '../../../sdk/engine.ts';
import { natsError } from '../errors.ts';
import { type NatsMemberStatus, ports } from '../rules.ts';
import { connectAsClient, connectAsSystem } from './login.ts';
import { hasSoleStreamAt } from './sole-streams.ts';
import { stuckStreamAt } from './stuck.ts';

/** It has more fields, which an update must repeat. */
interface StreamConfig {
  name: string;
  num_replicas: number;
}

/** The admin client for one member: HTTP monitoring, and requests that need the system account. */
export interface Member extends Connection<NatsMemberStatus> {
  /** Removes a permanently lost server from the meta group. */
  removePeer(id: string): Promise<void>;
  /** Starts moving the streams off this member, given its name. Returns those that it still has. */
  moveStreams(name: string): Promise<string[]>;
  /** The streams with a replica on this member, as `account.stream`. */
  streams(): Promise<string[]>;
  /** The leaders of those streams and of their consumers. The simulator has none. */
  leaders?(): Promise<string[]>;
  hasCpu?(): Promise<boolean>;
  /** Counts all streams in the cluster, including those on members that are down. */
  countStreams(): Promise<number>;
  /** The names of all those streams. */
  streamNames(): Promise<string[]>;
  /** `undefined` if this member has no replica of the stream. */
  configOf(stream: string): Promise<StreamConfig | undefined>;
  updateStream(config: StreamConfig): Promise<void>;
  /** Waits for one heartbeat interval. */
  heartbeat(): Promise<void>;
}

interface Replicated {
  cluster?: { leader?: string };
}

interface StreamDetail extends Replicated {
  name: string;
  config?: StreamConfig;
  consumer_detail?: Replicated[];
}

/** The fields of `/jsz` that matter here. */
interface Monitored {
  /** In bytes. */
  storage?: number;
  /** How many streams have a replica on this server. */
  streams?: number;
  config?: { max_storage: number };
  meta_cluster?: {
    cluster_size: number;
    leader?: string;
    /** The id of the leader. */
    peer?: string;
    /** The leader's peers. `active` is the time since last contact in nanoseconds, or 0 if there was none. */
    replicas?: { name: string; peer: string; active: number }[];
  };
  account_details?: { name: string; stream_detail?: StreamDetail[] }[];
}

/** Error codes that mean the request has already taken effect. */
const done = { notMember: 10044, moveInProgress: 10124 };

/** In milliseconds. */
const timeout = 1000;

/** The leader sends a heartbeat every second. */
const silentAfterMs = 3000;

/** By then the leader would miss a restarted server, and the streams that it led have held their elections. */
const newForMs = 10_000;

/** A message is refused if it would pass the limit, so the limit itself may never be reached. */
const fullShare = 0.99;

/** The share of the volume that the start script gives to `max_file_store`. */
const storeShare = 0.75;

export function connectMember(ip: string, signal: AbortSignal, { passwords, tls }: Credentials = {}): Member {
  const options = { servers: addressOf(ip, ports.client), timeout };
  const access = { ...ownLoginOf(passwords), tls };

  async function ask<Body>(path: string, until = signal): Promise<{ ok: boolean; body: Body }> {
    const response = await fetch(`http://${addressOf(ip, ports.monitor)}/${path}`, { signal: until });
    return { ok: response.ok, body: (await jsonOf(response)) as Body };
  }

  async function request(
    subject: string,
    body: object,
    doneAlready?: number,
    connect = connectAsSystem,
    waitMs = timeout,
  ): Promise<void> {
    const client = await connect(options, access);
    try {
      const reply = await client.request(subject, JSON.stringify(body), { timeout: waitMs });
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

  /** Unlike STREAM.INFO, this needs no leader. */
  async function configs(until = signal): Promise<StreamConfig[]> {
    const { body } = await ask<Monitored>('jsz?acc=$G&streams=true&config=true', until);
    return body.account_details?.[0]?.stream_detail?.flatMap(({ config }) => config ?? []) ?? [];
  }

  const configOf = async (stream: string): Promise<StreamConfig | undefined> =>
    (await configs()).find(({ name }) => name === stream);

  /** One page of the meta leader's list. */
  async function namesFrom(offset: number): Promise<{ total: number; streams: string[] | null }> {
    const client = await connectAsClient(options, access);
    try {
      const reply = await client.request('$JS.API.STREAM.NAMES', JSON.stringify({ offset }), { timeout });
      const page = reply.json<{ total: number; streams: string[] | null; error?: { description: string } }>();
      if (page.error) throw natsError('NATS_REFUSED', page.error.description);
      return page;
    } finally {
      await client.close();
    }
  }

  return {
    configOf,
    updateStream: (config) =>
      request(`$JS.API.STREAM.UPDATE.${config.name}`, config, undefined, connectAsClient, 5 * timeout),
    async look() {
      const [health, { body }, server] = await Promise.all([
        ask<{ error?: string }>('healthz'),
        ask<Monitored>('jsz'),
        ask<{ start: string; now: string; server_name: string; cluster?: { name?: string } }>('varz'),
      ]);
      const { server_name: own, cluster } = server.body;
      // A single server has no meta group, and leads itself.
      const alone = !cluster?.name &&
        body.config && { cluster_size: 1, leader: own, peer: own, replicas: [] };
      const { meta_cluster: group = alone, storage = 0, config } = body;
      if (!group) throw new Error('JetStream has not started yet');
      const { cluster_size: voters, leader = '', peer = '', replicas } = group;
      const others = replicas?.map(({ name, peer: id, active }) => {
        const unheardMs = active === 0 ? Date.now() : active / 1e6;
        // Rounded, so that the fact does not change in a steady state.
        const silentSinceMs = Math.round((Date.now() - unheardMs) / 1000) * 1000;
        return { id, name, ...(unheardMs > silentAfterMs && { silentSinceMs }) };
      });
      const startedAtMs = Date.parse(server.body.start);
      const stuck = await stuckStreamAt(
        ip,
        health.body.error,
        async (name) => (await configOf(name))?.num_replicas,
      );
      // With a time limit of its own, so that a long list does not make the member look silent.
      const hasSoleStream = await hasSoleStreamAt(`${ip} ${startedAtMs}`, body.streams ?? 0, async () =>
        (await configs(AbortSignal.any([signal, AbortSignal.timeout(timeout / 2)]))).map(
          (each) => each.num_replicas,
        ),
      );
      return {
        ...(stuck && { stuck }),
        ...(hasSoleStream && { hasSoleStream }),
        isCurrent: health.ok,
        isLed: leader !== '',
        startedAtMs,
        ...(Date.parse(server.body.now) - startedAtMs < newForMs && { isNew: true }),
        voters,
        ...(health.body.error && { complaint: health.body.error }),
        ...(config && storage > 0 && storage >= fullShare * config.max_storage && { isAtLimit: true }),
        ...(others && { peers: [{ id: peer, name: leader }, ...others] }),
      };
    },
    // /healthz waits for the lock of a stream that waits for its disk.
    disk: (_, hasTimedOut) => readingOfSilence(addressOf(ip, ports.monitor), hasTimedOut),
    // Scaled, so that the volume counts as full when the server refuses messages.
    async volume() {
      const { storage = 0, config } = (await ask<Monitored>('jsz')).body;
      if (!config) return undefined;
      return {
        usedBytes: coarse(storage / storeShare),
        capacityBytes: coarse(config.max_storage / storeShare),
      };
    },
    removePeer: (id) => request('$JS.API.SERVER.REMOVE', { peer_id: id }, done.notMember),
    streams: listStreams,
    async leaders() {
      const { body } = await ask<Monitored>('jsz?streams=true&consumers=true');
      return (body.account_details ?? [])
        .flatMap(({ stream_detail: streams = [] }) => streams)
        .flatMap((stream) => [stream, ...(stream.consumer_detail ?? [])])
        .flatMap(({ cluster }) => cluster?.leader ?? []);
    },
    hasCpu: () => hasCpu(ip, [ports.monitor]),
    countStreams: async () => (await namesFrom(0)).total,
    async streamNames() {
      const names: string[] = [];
      for (;;) {
        const { total, streams } = await namesFrom(names.length);
        names.push(...(streams ?? []));
        if (names.length >= total || !streams?.length) return names;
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
