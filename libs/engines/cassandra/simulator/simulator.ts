import { isDeepStrictEqual } from 'node:util';
import type { SeededSimulator } from '../../../members/simulator/forecast.ts';
import type { Disk, Process } from '../../../members/simulator/node.ts';
import { minorOf } from '../../../members/spec/versions.ts';
import { serverVersion } from '../../../sdk/engine.ts';
import type { Connect } from '../client/client.ts';
import { cassandraError } from '../errors.ts';
import type { CassandraMemberStatus } from '../facts.ts';
import { markOf } from '../pod/cleanup-mark.ts';
import { canConnect, modeIn } from '../tls.ts';

/**
 * Simulates Cassandra: ring membership, range ownership and writes. Clients write continuously to every range at
 * QUORUM, and track acknowledgements.
 */

/** The state on a member's volume. */
interface Data {
  id: string;
  state: 'joining' | 'joined' | 'left';
  /** The address of the dead node that it replaces. */
  replaces: string;
  /** Write sequence numbers, by range. */
  parts: Record<string, number[]>;
  /** The password version of each user. Absent while the default superuser is enabled. */
  users?: Record<string, string>;
  /** The running repair. */
  repair?: { ticks: number; keyspaces: string[] };
  repaired?: Record<string, number>;
  cleanedAfter?: number;
}

interface Server {
  process: Process;
  data: Data;
  begins: boolean;
}

export interface CassandraSimulator extends SeededSimulator<CassandraMemberStatus> {
  connect: Connect;
  /** Clients may create more. */
  keyspaces: string[];
  /** Includes acknowledged writes that no current replica has. */
  violations: string[];
  /** The ring has exactly these members. */
  isWhole(members: string[]): boolean;
  /** Every running member has exactly these users. */
  lets(users: string[]): boolean;
  /** Every ring member's data is on a surviving volume. */
  isRecoverable(): boolean;
  /** Every acknowledged write is on some volume. */
  hasAllData(): boolean;
}

const parts = ['a', 'b', 'c', 'd', 'e', 'f'];
const copies = 3;

const versionOf: (process: Process) => string = serverVersion;

const dataOf = (disk: Disk): Data | undefined => disk['data'] as Data | undefined;

/** Any hash works that orders members differently for each range. */
function rank(part: string, id: string): number {
  let hash = 7;
  for (const character of part + id) hash = (hash * 31 + character.charCodeAt(0)) % 1_000_003;
  return (hash * 7919) % 1_000_003;
}

const repairTicks = 3;

/** `now` defaults to the far future. */
export function cassandraSimulator(
  disks?: () => Map<string, Disk>,
  now = () => Number.MAX_SAFE_INTEGER,
): CassandraSimulator {
  let servers: Server[] = [];
  let given = 0;
  /** The last address of each host ID. All members share this view. */
  const ring = new Map<string, string>();
  const racks = new Map<string, string>();
  const confirmed = new Map<string, Set<number>>(parts.map((part) => [part, new Set()]));
  const violations: string[] = [];
  const keyspaces = ['data'];

  const kept = () => [...(disks?.().values() ?? [])].flatMap((disk) => dataOf(disk) ?? []);
  const up = () => servers.filter(({ process }) => process.frozenTicks === 0);
  const joined = () => up().filter(({ data }) => data.state === 'joined' && ring.has(data.id));
  const ownersOf = (part: string, ids = [...ring.keys()]) =>
    ids.sort((a, b) => rank(part, a) - rank(part, b)).slice(0, copies);

  /** Syncs each range among its replicas. `before` is the previous ring. */
  function spread(before: string[]): void {
    for (const part of parts) {
      const known = new Set(
        joined()
          .filter(({ data }) => [...ownersOf(part, before), ...ownersOf(part)].includes(data.id))
          .flatMap(({ data }) => data.parts[part] ?? []),
      );
      const owners = ownersOf(part);
      const isOwned = joined().some(({ data }) => owners.includes(data.id));
      // Drop ranges that the member no longer owns, as `nodetool cleanup` does.
      for (const { data } of joined())
        if (owners.includes(data.id)) data.parts[part] = [...known];
        else if (isOwned) delete data.parts[part];
    }
  }

  /** Changes the ring and streams the data in one step. */
  function change(by: () => void): void {
    const before = [...ring.keys()];
    by();
    spread(before);
  }

  /** Running members must stay connected at every stage of a TLS migration. */
  function judgeTls(): void {
    for (const { process } of joined())
      for (const { process: other } of joined())
        if (!canConnect(versionOf(process), modeIn(process.settings), modeIn(other.settings)))
          violations.push(`${other.name} rejects connections from ${process.name}`);
  }

  const areAllUp = () => joined().length === ring.size;

  /** Streaming requires the same minor version. */
  const areAlike = (...more: Server[]) =>
    new Set([...joined(), ...more].map(({ process }) => minorOf(versionOf(process)))).size === 1;

  function join(server: Server): void {
    const { data, process, begins } = server;
    // With no peer up, it starts a new ring.
    if (begins && joined().length === 0) ring.clear();
    const [known] = joined();
    const [replaced] = [...ring].find(([, ip]) => ip === data.replaces) ?? [];
    const mayJoin = replaced === undefined ? areAllUp() && (ring.size > 0 || begins) : joined().length > 0;
    if (!mayJoin || !areAlike(server)) return;
    if (replaced !== undefined && racks.get(replaced) !== racks.get(data.id))
      violations.push(`${process.name} replaces a node in another rack`);
    change(() => {
      if (replaced !== undefined) ring.delete(replaced);
      ring.set(data.id, process.ip);
      data.state = 'joined';
    });
    if (!known) return;
    if (!known.data.users) violations.push(`${process.name} joins while the default superuser is enabled`);
    data.users = { ...known.data.users };
  }

  /** Includes members that are down, which would catch up later. */
  function tellUsers(change: (users: Record<string, string>) => void): void {
    const all = new Set([...kept(), ...servers.map(({ data }) => data)]);
    for (const data of all) {
      if (!ring.has(data.id)) continue;
      data.users ??= {};
      change(data.users);
    }
  }

  /** Repeats while the command is set. New keyspaces wait for the next run. */
  function repair(data: Data, text = ''): void {
    if (!text.startsWith('repair')) {
      delete data.repair;
      return;
    }
    if (joined().some(({ data: other }) => other !== data && other.repair))
      violations.push('two members are repaired at once');
    data.repair ??= { ticks: 0, keyspaces: [...keyspaces] };
    data.repair.ticks += 1;
    if (data.repair.ticks < repairTicks) return;
    data.repaired = {
      ...data.repaired,
      ...Object.fromEntries(data.repair.keyspaces.map((name) => [name, now()])),
    };
    delete data.repair;
  }

  function runCommand({ data, process }: Server): void {
    repair(data, process.instruction);
    if (!areAlike()) return;
    const [what, id = ''] = process.instruction?.split(' ') ?? [];
    if (what === 'cleanup') data.cleanedAfter = Number(id) - markOf(0);
    if (what === 'decommission' && data.state === 'joined' && areAllUp() && ring.size > 1) {
      const before = [...ring.keys()];
      ring.delete(data.id);
      // It streams its data before it leaves.
      for (const part of parts)
        for (const other of joined())
          if (ownersOf(part).includes(other.data.id) && ownersOf(part, before).includes(data.id))
            other.data.parts[part] = [
              ...new Set([...(other.data.parts[part] ?? []), ...(data.parts[part] ?? [])]),
            ];
      data.state = 'left';
    }
    const isDown = !joined().some((other) => other.data.id === id);
    if (what === 'removenode' && ring.has(id) && isDown) change(() => ring.delete(id));
  }

  function write(part: string): void {
    const owners = ownersOf(part);
    const there = joined().filter(({ data }) => owners.includes(data.id));
    if (there.length * 2 <= owners.length) return;
    for (const { data } of there) data.parts[part] = [...(data.parts[part] ?? []), given];
    confirmed.get(part)?.add(given);
  }

  function judge(part: string): void {
    const owners = ownersOf(part);
    // A running member has its data even if its volume is terminating.
    const has = new Set(
      [...kept(), ...servers.map(({ data }) => data)]
        .filter(({ id }) => owners.includes(id))
        .flatMap((data) => data.parts[part] ?? []),
    );
    const anywhere = new Set(kept().flatMap((data) => data.parts[part] ?? []));
    const all = confirmed.get(part) ?? new Set();
    const missing = [...all].filter((number) => !has.has(number));
    // A write that survives on no volume is unrecoverable, and not a violation.
    for (const number of missing) all.delete(number);
    const lost = missing.filter((number) => anywhere.has(number));
    if (lost.length > 0) violations.push(`no replica of range ${part} has the writes ${lost.join()}`);
  }

  return {
    violations,
    keyspaces,
    isWhole: (members) =>
      ring.size === members.length &&
      areAllUp() &&
      joined().every(({ process }) => members.includes(process.name)),
    lets: (users) =>
      joined().every(({ data }) => isDeepStrictEqual(Object.keys(data.users ?? {}).sort(), users.toSorted())),
    hasAllData: () =>
      [...confirmed].every(([part, writes]) =>
        [...writes].every((write) => kept().some((data) => data.parts[part]?.includes(write))),
      ),
    isRecoverable: () =>
      ring.size > 0 && [...ring.keys()].every((id) => kept().some((data) => data.id === id)),
    start(process) {
      const [begins, replaces = '', , rack = ''] = process.command.slice(5);
      process.disk['data'] ??= {
        id: `id-${++given}`,
        state: 'joining',
        replaces,
        parts: {},
      } satisfies Data;
      const data = dataOf(process.disk) as Data;
      if (replaces) data.replaces = replaces;
      delete data.cleanedAfter;
      if ((racks.get(data.id) ?? rack) !== rack) violations.push(`${process.name} starts in another rack`);
      racks.set(data.id, rack);
      if (data.state === 'left') return 'This node was decommissioned and will not rejoin the ring';
      if (data.state === 'joined') ring.set(data.id, process.ip);
      const server = { process, data, begins: begins === 'begins' };
      servers = [...servers.filter((each) => each.process.name !== process.name), server];
      return undefined;
    },
    isReady: (process) => joined().some((server) => server.process === process),
    tick(running) {
      const names = new Set(running.map(({ name }) => name));
      servers = servers.filter(({ process }) => names.has(process.name) || process.frozenTicks > 0);
      given += 1;
      for (const server of up()) if (server.data.state === 'joining') join(server);
      for (const server of up()) runCommand(server);
      spread([...ring.keys()]);
      judgeTls();
      for (const part of parts) {
        write(part);
        judge(part);
      }
    },
    diskOf(name, answers) {
      const answer = answers[name];
      if (!answer?.ok) return undefined;
      for (const [id, ip] of Object.entries(answer.value.peers)) if (!ring.has(id)) ring.set(id, ip);
      for (const [id, rack] of Object.entries(answer.value.racks)) racks.set(id, rack);
      const data: Data = {
        id: answer.value.id,
        state: 'joined',
        replaces: '',
        parts: {},
        ...(answer.value.users && { users: { ...answer.value.users } }),
      };
      return { data };
    },
    connect(ip) {
      const at = async () => {
        const server = joined().find(({ process }) => process.ip === ip);
        if (!server || server.process.hiddenTicks > 0) throw cassandraError('CASSANDRA_UNREACHABLE', ip);
        return server.data;
      };
      return {
        async look() {
          const { id, users, repaired = {}, cleanedAfter } = await at();
          const peers = [...ring].filter(([other]) => other !== id).sort(([a], [b]) => (a < b ? -1 : 1));
          return {
            id,
            version: '5.0.9',
            peers: Object.fromEntries(peers),
            racks: Object.fromEntries(peers.map(([other]) => [other, racks.get(other) ?? ''])),
            ...(users && { users: { ...users } }),
            fewestCopies: copies,
            ...(cleanedAfter && { cleanedAfter }),
            repaired: Object.fromEntries(keyspaces.map((name) => [name, repaired[name] ?? 0])),
            // The repair after a start is not modelled.
            caughtUpAtMs: 0,
          };
        },
        async readFromPeer() {
          await at();
        },
        async guard() {
          await at();
          tellUsers(() => undefined);
        },
        async keepUser(name, _password, version) {
          await at();
          tellUsers((users) => {
            users[name] = version;
          });
        },
        keepDatabase: async () => undefined,
        async endUser(name) {
          await at();
          tellUsers((users) => delete users[name]);
        },
      };
    },
  };
}
