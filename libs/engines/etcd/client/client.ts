import type { ChannelCredentials, ChannelOptions, Client, ServiceError } from '@grpc/grpc-js';
import { limitConnecting } from './connecting.ts';
import { toEtcdError } from './errors.ts';
import { grpc, methodOf } from './grpc.ts';
import {
  type EtcdKeyValue,
  type EtcdMember,
  type EtcdStatus,
  fromHexId,
  type KeyValueMessage,
  type MemberMessage,
  prefixEnd,
  type StatusMessage,
  toKeyValue,
  toMember,
  toMembers,
  toStatus,
} from './messages.ts';

export type { EtcdAlarm, EtcdKeyValue, EtcdMember, EtcdStatus } from './messages.ts';

/**
 * One etcd member, asked over gRPC. Every call ends within the client's timeout; it throws a `QuorateError` of
 * the catalogue (`ETCD_…`), or the signal's reason where the signal was aborted. What is said of etcd below was
 * seen with 3.4.23 and 3.5.16.
 *
 * A learner answers nothing but `status` (ETCD_REFUSED, "rpc not supported for learner"). A member without a
 * leader answers `status` and `members`; all else is ETCD_NO_LEADER at once, or ETCD_TIMEOUT while
 * it has not yet noticed. A member started while there is no quorum accepts connections but answers nothing:
 * ETCD_UNREACHABLE, as for a frozen one.
 *
 * **addMember, promoteMember and removeMember that fail with ETCD_TIMEOUT or ETCD_UNREACHABLE, or were aborted,
 * may have been carried out, or may be as soon as there is a quorum: read the members again.**
 *
 * etcd refuses a change that it takes to endanger quorum (ETCD_UNHEALTHY_CLUSTER), but that is no safeguard to
 * lean on: it counts connections, and those of a frozen member last for seconds. With one of three members
 * frozen it added a voter, and quorum was gone.
 */
export interface EtcdClient {
  /** Of this member's own state: needs no quorum, and may lag behind. */
  status(): Promise<EtcdStatus>;
  /**
   * Sorted by id, as this member has applied them, which may lag and needs no quorum. After `readLinearizable`
   * on the same member the list is at least as new as that read.
   */
  members(): Promise<EtcdMember[]>;
  /** Proves that this member reaches a quorum, by reading a key that need not exist. */
  readLinearizable(): Promise<void>;
  /**
   * Adds a member that is not started yet; `members` includes it. Before 3.4 there are no learners and
   * `learner` is ignored: the answer tells what was added. For 5 s after any voter was connected anew, which
   * includes a learner just promoted, etcd refuses with ETCD_UNHEALTHY_CLUSTER; also a second learner
   * (ETCD_TOO_MANY_LEARNERS).
   */
  addMember(
    peerUrls: string[],
    options: { learner: boolean },
  ): Promise<{ member: EtcdMember; members: EtcdMember[] }>;
  /** ETCD_LEARNER_NOT_READY until it has caught up; ETCD_REFUSED where it is a voter already. */
  promoteMember(id: string): Promise<void>;
  /**
   * ETCD_MEMBER_NOT_FOUND where it is gone already. The removed process ends at once and never starts again
   * with its data. etcd removes even the leader; then the answer may be lost with it and the others need an
   * election: move the leadership first.
   */
  removeMember(id: string): Promise<void>;
  /** Lists a member under other peer URLs. It must listen there already; nobody restarts. */
  updateMember(id: string, peerUrls: string[]): Promise<void>;
  /**
   * Hands leadership to `targetId` and waits until it has it. Only the leader can (ETCD_NOT_LEADER), and not
   * to a learner or to a stranger (ETCD_REFUSED, "bad leader transferee"); to itself it does nothing.
   */
  moveLeader(targetId: string): Promise<void>;
  /**
   * Writes the database file anew, without what is free in it. Until that is done the member answers nothing but `members`: 5 s
   * for 250 MB of data. It goes on when nobody waits for the answer any more (ETCD_TIMEOUT), and leads on where it does.
   */
  defragment(): Promise<void>;
  /** Raises the alarm that the database of this member is full, or takes it back. If it still is, the next write raises it again. */
  setNoSpace(memberId: string, isRaised: boolean): Promise<void>;
  put(key: string, value: string): Promise<void>;
  /** Takes away one key, if it is there. */
  delete(key: string): Promise<void>;
  /** Linearizable; `undefined` where there is no such key. */
  get(key: string): Promise<string | undefined>;
  /** All keys that begin with `prefix` (not empty), linearizable, of one revision, sorted by key. */
  range(prefix: string): Promise<EtcdKeyValue[]>;
  /** Frees the connection. Calls in flight still end as they would; a later one is a mistake and throws. */
  close(): void;
}

/** How members are reached: by gRPC, or in simulated worlds. */
export type Connect = typeof connectEtcd;

limitConnecting();

const channelOptions: ChannelOptions = {
  // A client's connection is its own: with the shared pool a new client would inherit the old one's back-off.
  'grpc.use_local_subchannel_pool': 1,
  'grpc.initial_reconnect_backoff_ms': 100,
  'grpc.max_reconnect_backoff_ms': 1000,
  // Members are reached directly, and a call goes out once: a repeated membership change is another change.
  'grpc.enable_http_proxy': 0,
  'grpc.enable_retries': 0,
  'grpc.service_config_disable_resolution': 1,
  'grpc.enable_channelz': 0,
  'grpc.max_receive_message_length': 64 * 1024 * 1024,
};

/** Makes a member without a leader refuse at once instead of letting the call wait for its deadline. */
const requireLeader = { hasleader: 'true' };

/** How a client speaks TLS to a member. All texts are PEM. */
export interface ClientTls {
  /** Who must have issued the member's certificate. */
  authority: string;
  /** With which the client comes, for members that ask for it. Empty if it has none. */
  certificate: string;
  key: string;
  /** The name that the member's certificate must have, since it is reached by its address. */
  name: string;
}

function credentialsFor(tls: ClientTls | undefined): [ChannelCredentials, ChannelOptions] {
  const { credentials } = grpc();
  if (!tls) return [credentials.createInsecure(), channelOptions];
  const [key, certificate] = [tls.key, tls.certificate].map((pem) => (pem ? Buffer.from(pem) : null));
  const named = { 'grpc.ssl_target_name_override': tls.name, 'grpc.default_authority': tls.name };
  return [
    credentials.createSsl(Buffer.from(tls.authority), key, certificate),
    { ...channelOptions, ...named },
  ];
}

/** The connection to the member at `host:port`, without TLS unless told how. */
export const openClient = (endpoint: string, tls?: ClientTls): Client =>
  new (grpc().Client)(endpoint, ...credentialsFor(tls));

/**
 * A client of the member at `endpoint` (`host:port`), without TLS unless told how. It connects with the first call, so it never
 * throws; close it, or its connection keeps the process alive.
 */
export function connectEtcd(
  endpoint: string,
  options: { timeoutMs?: number; signal?: AbortSignal; tls?: ClientTls | undefined } = {},
): EtcdClient {
  const { timeoutMs = 2000, signal, tls } = options;
  const client = openClient(endpoint, tls);

  function call<Reply>(service: string, name: string, request: object, headers = {}) {
    const { Metadata, connectivityState } = grpc();
    const metadata = Metadata.fromHttp2Headers(headers);
    const method = methodOf(service, name);
    return new Promise<Reply>((resolve, reject) => {
      signal?.throwIfAborted();
      const settle = (error: ServiceError | null, reply?: object) => {
        signal?.removeEventListener('abort', abort);
        if (error === null) resolve(reply as Reply);
        else if (signal?.aborted) reject(signal.reason);
        else {
          const connected = client.getChannel().getConnectivityState(false) === connectivityState.READY;
          reject(toEtcdError(error, { name, endpoint, connected }));
        }
      };
      const running = client.makeUnaryRequest(
        method.path,
        method.requestSerialize,
        method.responseDeserialize,
        request,
        metadata,
        { deadline: Date.now() + timeoutMs },
        settle,
      );
      const abort = () => running.cancel();
      signal?.addEventListener('abort', abort);
    });
  }

  return {
    async status() {
      return toStatus(await call<StatusMessage>('Maintenance', 'Status', {}));
    },
    async members() {
      const reply = await call<{ members: MemberMessage[] }>('Cluster', 'MemberList', {
        linearizable: false,
      });
      return toMembers(reply.members);
    },
    async readLinearizable() {
      await call('KV', 'Range', { key: Buffer.from('health'), countOnly: true }, requireLeader);
    },
    async addMember(peerUrls, { learner }) {
      const request = { peerUrls, isLearner: learner };
      const reply = await call<{ member: MemberMessage; members: MemberMessage[] }>(
        'Cluster',
        'MemberAdd',
        request,
        requireLeader,
      );
      return { member: toMember(reply.member), members: toMembers(reply.members) };
    },
    async promoteMember(id) {
      await call('Cluster', 'MemberPromote', { id: fromHexId(id) }, requireLeader);
    },
    async removeMember(id) {
      await call('Cluster', 'MemberRemove', { id: fromHexId(id) }, requireLeader);
    },
    async updateMember(id, peerUrls) {
      await call('Cluster', 'MemberUpdate', { id: fromHexId(id), peerUrls }, requireLeader);
    },
    async moveLeader(targetId) {
      await call('Maintenance', 'MoveLeader', { targetId: fromHexId(targetId) }, requireLeader);
    },
    async defragment() {
      await call('Maintenance', 'Defragment', {});
    },
    async setNoSpace(memberId, isRaised) {
      const action = isRaised ? 'ACTIVATE' : 'DEACTIVATE';
      const request = { action, memberId: fromHexId(memberId), alarm: 'NOSPACE' };
      await call('Maintenance', 'Alarm', request, requireLeader);
    },
    async put(key, value) {
      await call('KV', 'Put', { key: Buffer.from(key), value: Buffer.from(value) }, requireLeader);
    },
    async delete(key) {
      await call('KV', 'DeleteRange', { key: Buffer.from(key) }, requireLeader);
    },
    async get(key) {
      const request = { key: Buffer.from(key) };
      const reply = await call<{ kvs: KeyValueMessage[] }>('KV', 'Range', request, requireLeader);
      return reply.kvs.map(toKeyValue)[0]?.value;
    },
    async range(prefix) {
      const key = Buffer.from(prefix);
      const request = { key, rangeEnd: prefixEnd(key) };
      const reply = await call<{ kvs: KeyValueMessage[] }>('KV', 'Range', request, requireLeader);
      return reply.kvs.map(toKeyValue);
    },
    close: () => client.close(),
  };
}
