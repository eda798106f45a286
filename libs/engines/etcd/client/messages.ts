export interface EtcdMember {
  /** Lower-case hexadecimal, as etcdctl prints it. */
  id: string;
  /** Empty if the member has never started. */
  name: string;
  peerUrls: string[];
  /** Empty if the member has never started. */
  clientUrls: string[];
  isLearner: boolean;
}

/** A member's local state, available without quorum. */
export interface EtcdStatus {
  memberId: string;
  clusterId: string;
  /** The last applied revision, in decimal. */
  revision: string;
  version: string;
  /** The leader as this member sees it; `'0'` when it sees none. */
  leaderId: string;
  /** Raft counters are decimal strings, because they can exceed a JavaScript number. */
  raftTerm: string;
  raftIndex: string;
  /** `'0'` before etcd 3.4. */
  raftAppliedIndex: string;
  /** The file size, which never shrinks without defragmentation. */
  dbSizeBytes: number;
  /** `0` before etcd 3.4. */
  dbSizeInUseBytes: number;
  isLearner: boolean;
  /** The alarms of all members. Empty before etcd 3.4. */
  alarms: EtcdAlarm[];
}

export interface EtcdAlarm {
  /** `'0'` if etcd cannot identify the corrupt member. */
  memberId: string;
  /** `NOSPACE` or `CORRUPT`. */
  kind: string;
}

export interface EtcdKeyValue {
  key: string;
  value: string;
}

// The answers as @grpc/proto-loader decodes them with `longs: String`, `enums: String` and `defaults: true`.

export interface MemberMessage {
  id: string;
  name: string;
  peerUrls: string[];
  clientUrls: string[];
  isLearner: boolean;
}

export interface StatusMessage {
  header: { clusterId: string; memberId: string; revision: string } | null;
  version: string;
  dbSize: string;
  dbSizeInUse: string;
  leader: string;
  raftIndex: string;
  raftTerm: string;
  raftAppliedIndex: string;
  errors: string[];
  isLearner: boolean;
}

export interface KeyValueMessage {
  key: Buffer;
  value: Buffer;
}

/** A decimal uint64 as the lower-case hexadecimal that etcdctl prints. */
export function toHexId(decimal: string): string {
  return BigInt(decimal).toString(16);
}

/** The inverse of `toHexId`. */
export function fromHexId(hex: string): string {
  if (!/^[0-9a-f]{1,16}$/.test(hex)) throw new RangeError(`not an etcd member ID: ${JSON.stringify(hex)}`);
  return BigInt(`0x${hex}`).toString();
}

export function toMember(message: MemberMessage): EtcdMember {
  return {
    id: toHexId(message.id),
    name: message.name,
    peerUrls: message.peerUrls.toSorted(),
    clientUrls: message.clientUrls.toSorted(),
    isLearner: message.isLearner,
  };
}

/** Sorted by ID, so that nothing depends on the response order. */
export function toMembers(messages: MemberMessage[]): EtcdMember[] {
  return messages.map(toMember).toSorted((a, b) => (a.id < b.id ? -1 : 1));
}

export function toStatus(message: StatusMessage): EtcdStatus {
  return {
    memberId: toHexId(message.header?.memberId ?? '0'),
    clusterId: toHexId(message.header?.clusterId ?? '0'),
    revision: message.header?.revision ?? '0',
    version: message.version,
    leaderId: toHexId(message.leader),
    raftTerm: message.raftTerm,
    raftIndex: message.raftIndex,
    raftAppliedIndex: message.raftAppliedIndex,
    dbSizeBytes: Number(message.dbSize),
    dbSizeInUseBytes: Number(message.dbSizeInUse),
    isLearner: message.isLearner,
    alarms: message.errors.flatMap(toAlarm),
  };
}

/** etcd reports alarms as text, among other errors. */
function toAlarm(error: string): EtcdAlarm[] {
  const [, memberId = '0', kind] = /^(?:memberID:(\d+) )?alarm:(\w+)/.exec(error) ?? [];
  return kind === undefined ? [] : [{ memberId: toHexId(memberId), kind }];
}

export function toKeyValue(message: KeyValueMessage): EtcdKeyValue {
  return { key: message.key.toString(), value: message.value.toString() };
}

/** The first key after all keys that begin with `prefix`, for a range `[prefix, end)`; `\0` means no end. */
export function prefixEnd(prefix: Buffer): Buffer {
  const last = prefix.findLastIndex((byte) => byte < 0xff);
  if (last === -1) return Buffer.from([0]);
  const end = Buffer.from(prefix.subarray(0, last + 1));
  end.writeUInt8(prefix.readUInt8(last) + 1, last);
  return end;
}
