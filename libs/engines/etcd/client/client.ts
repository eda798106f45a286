import type {
  CallInvocationTransformer,
  ChannelCredentials,
  ChannelOptions,
  Client,
  ServiceError,
} from '@grpc/grpc-js';
import { limitConnecting } from './connecting.ts';
import { isEtcdError, toEtcdError } from './errors.ts';
import { grpc, methodOf } from './grpc.ts';
import {
  type Call,
  disableAuthentication,
  enableAuthentication,
  type Login,
  loggingIn,
  requireLeader,
} from './login.ts';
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
 * A gRPC client for one member. Every call ends within the timeout, and throws an `ETCD_…` `QuorateError` or the
 * signal's abort reason. The behaviour below was observed with 3.4.23 and 3.5.16.
 *
 * A learner serves only `status` (otherwise ETCD_REFUSED, "rpc not supported for learner"). A member without a leader
 * serves `status` and `members`. Other calls fail with ETCD_NO_LEADER, or ETCD_TIMEOUT until it notices. A member
 * started without quorum accepts connections but never responds: ETCD_UNREACHABLE, like a frozen one.
 *
 * **After ETCD_TIMEOUT, ETCD_UNREACHABLE or an abort, addMember, promoteMember and removeMember may have been applied,
 * or may be once there is quorum. List the members again.**
 *
 * Do not rely on etcd's own quorum check (ETCD_UNHEALTHY_CLUSTER). It counts connections, which outlive a frozen member
 * by seconds. With one of three members frozen, it added a voter and lost quorum.
 */
export interface EtcdClient {
  /** It logs in when etcd asks for that. */
  readonly hasLogin: boolean;
  /** Local state: needs no quorum, and may be stale. */
  status(): Promise<EtcdStatus>;
  /** Sorted by ID. Needs no quorum and may be stale, but is at least as new as an earlier `readLinearizable`. */
  members(): Promise<EtcdMember[]>;
  /** Proves that this member has quorum. The key that it reads need not exist. */
  readLinearizable(): Promise<void>;
  /**
   * Adds an unstarted member, which `members` includes. Before 3.4, `learner` is ignored, so check the result. Fails
   * with ETCD_UNHEALTHY_CLUSTER for 5 s after any voter connects, including a just promoted learner. A second learner
   * fails with ETCD_TOO_MANY_LEARNERS.
   */
  addMember(
    peerUrls: string[],
    options: { learner: boolean },
  ): Promise<{ member: EtcdMember; members: EtcdMember[] }>;
  /** ETCD_LEARNER_NOT_READY until it has caught up. ETCD_REFUSED if it is already a voter. */
  promoteMember(id: string): Promise<void>;
  /**
   * ETCD_MEMBER_NOT_FOUND if already removed. The removed process exits and cannot restart on its data. Transfer
   * leadership first: removing the leader forces an election, and the response may be lost.
   */
  removeMember(id: string): Promise<void>;
  /** Changes the peer URLs without a restart. The member must already listen on them. */
  updateMember(id: string, peerUrls: string[]): Promise<void>;
  /**
   * Transfers leadership and waits for completion. Must be sent to the leader (ETCD_NOT_LEADER). A learner or unknown
   * target is ETCD_REFUSED ("bad leader transferee"). A transfer to the leader itself is a no-op.
   */
  moveLeader(targetId: string): Promise<void>;
  /**
   * Blocks every call to this member except `members`, for about 5 s per 250 MB. It continues after ETCD_TIMEOUT, and a
   * leader stays leader.
   */
  defragment(): Promise<void>;
  /** Raises or disarms a member's NOSPACE alarm. If the database is still full, the next write raises it again. */
  setNoSpace(memberId: string, isRaised: boolean): Promise<void>;
  /** Whether a client can read without a login. Local state, which may be stale. */
  admitsAnybody(): Promise<boolean>;
  /** Whether the binding Secret's password is refused. It logs in only after a change, which ends a user's tokens. */
  refusesRoot?(): Promise<boolean>;
  /** Sets the passwords of `root` and of Quorate's user, and requires a login. Idempotent. */
  enableAuthentication(root: string, own: string): Promise<void>;
  disableAuthentication(): Promise<void>;
  put(key: string, value: string): Promise<void>;
  delete(key: string): Promise<void>;
  /** Linearizable. */
  get(key: string): Promise<string | undefined>;
  /** A linearizable read of a non-empty prefix at one revision, sorted by key. */
  range(prefix: string): Promise<EtcdKeyValue[]>;
  /** Calls in flight still complete. Later calls throw. */
  close(): void;
}

/** Implemented by gRPC and by the simulator. */
export type Connect = typeof connectEtcd;

limitConnecting();

const channelOptions: ChannelOptions = {
  // With the shared pool, a new client would inherit the old one's backoff.
  'grpc.use_local_subchannel_pool': 1,
  'grpc.initial_reconnect_backoff_ms': 100,
  'grpc.max_reconnect_backoff_ms': 1000,
  // No proxy, and no retries: membership changes are not idempotent.
  'grpc.enable_http_proxy': 0,
  'grpc.enable_retries': 0,
  'grpc.service_config_disable_resolution': 1,
  'grpc.enable_channelz': 0,
  'grpc.max_receive_message_length': 64 * 1024 * 1024,
};

/** Certificates and keys are PEM. */
export interface ClientTls {
  /** The CA of the member's certificate. */
  authority: string;
  /** The client certificate, or empty. */
  certificate: string;
  key: string;
  /** The expected server name, because members are dialled by IP. */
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

/** Every call carries the `token`. */
export function openClient(endpoint: string, tls?: ClientTls, token?: string): Client {
  const [credentials, options] = credentialsFor(tls);
  const callInvocationTransformer: CallInvocationTransformer = (call) => {
    if (token !== undefined) call.metadata.set('token', token);
    return call;
  };
  return new (grpc().Client)(endpoint, credentials, { ...options, callInvocationTransformer });
}

/** Unary calls without a login. */
export function callsOn(client: Client, endpoint: string, timeoutMs: number, signal?: AbortSignal): Call {
  return <Reply>(service: string, name: string, request: object, headers = {}) => {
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
  };
}

/** Connects to `host:port` lazily, so it never throws. An unclosed client keeps the process alive. */
export function connectEtcd(
  endpoint: string,
  options: {
    timeoutMs?: number;
    signal?: AbortSignal;
    tls?: ClientTls | undefined;
    login?: Login | undefined;
  } = {},
): EtcdClient {
  const { timeoutMs = 2000, signal, tls, login } = options;
  const client = openClient(endpoint, tls);
  const callAnonymously = callsOn(client, endpoint, timeoutMs, signal);
  const call: Call = login ? loggingIn(callAnonymously, login) : callAnonymously;

  return {
    hasLogin: login !== undefined,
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
    async admitsAnybody() {
      try {
        await callAnonymously('KV', 'Range', {
          key: Buffer.from('health'),
          countOnly: true,
          serializable: true,
        });
        return true;
      } catch (error) {
        if (isEtcdError(error, 'ETCD_ASKS_FOR_USER')) return false;
        throw error;
      }
    },
    async refusesRoot() {
      if (!login?.root) return false;
      const request = { key: Buffer.from('health'), countOnly: true, serializable: true };
      return loggingIn(callAnonymously, login.root)('KV', 'Range', request).then(
        () => false,
        (error: unknown) => String(error).includes('authentication failed'),
      );
    },
    enableAuthentication: (root, own) => enableAuthentication(call, root, own),
    disableAuthentication: () => disableAuthentication(call),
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
