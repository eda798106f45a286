import { isDeepStrictEqual } from 'node:util';
import {
  type Disk,
  lostWrites,
  minorOf,
  Network,
  type Process,
  serverVersion,
  type WritingSimulator,
} from '../../../sdk/internal/engine.ts';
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

export interface CassandraSimulator extends WritingSimulator<CassandraMemberStatus> {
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
  const servers = new Network<Server>();
  let given = 0;
  /** The last address of each host ID. All members share this view. */
  const ring = new Map<string, string>();
  const racks = new Map<string, string>();
  const confirmed = new Map<string, Set<number>>(parts.map((part) => [part, new Set()]));
  const violations: string[] = [];
  const keyspaces = ['data'];

  const kept = () => [...(disks?.().values() ?? [])].flatMap((disk) => dataOf(disk) ?? []);
  const { up } = servers;
  const joined = (side = up()) => side.filter(({ data }) => data.state === 'joined' && ring.has(data.id));
  const ownersOf = (part: string, ids = [...ring.keys()]) =>
    ids.sort((a, b) => rank(part, a) - rank(part, b)).slice(0, copies);

  /** Syncs each range among its replicas. `before` is the previous ring. */
  function spread(side: Server[], before: string[]): void {
    for (const part of parts) {
      const known = new Set(
        joined(side)
          .filter(({ data }) => [...ownersOf(part, before), ...ownersOf(part)].includes(data.id))
          .flatMap(({ data }) => data.parts[part] ?? []),
      );
      const owners = ownersOf(part);
      const isOwned = joined(side).some(({ data }) => owners.includes(data.id));
      // Drop ranges that the member no longer owns, as `nodetool cleanup` does.
      for (const { data } of joined(side))
        if (owners.includes(data.id)) data.parts[part] = [...known];
        else if (isOwned) delete data.parts[part];
    }
  }

  /** Changes the ring and streams the data in one step. */
  function change(side: Server[], by: () => void): void {
    const before = [...ring.keys()];
    by();
    spread(side, before);
  }

  /** Running members must stay connected at every stage of a TLS migration. */
  function judgeTls(): void {
    for (const { process } of joined())
      for (const { process: other } of joined())
        if (!canConnect(versionOf(process), modeIn(process.settings), modeIn(other.settings)))
          violations.push(`${other.name} rejects connections from ${process.name}`);
  }

  const areAllUp = (side = up()) => joined(side).length === ring.size;

  /** Streaming requires the same minor version. */
  const areAlike = (...more: Server[]) =>
    new Set([...joined(), ...more].map(({ process }) => minorOf(versionOf(process)))).size === 1;

  function join(server: Server): void {
    const { data, process, begins } = server;
    const side = servers.from(server);
    // With no peer up, it starts a new ring.
    if (begins && joined().length === 0) ring.clear();
    const [known] = joined(side);
    const [replaced] = [...ring].find(([, ip]) => ip === data.replaces) ?? [];
    const mayJoin =
      replaced === undefined ? areAllUp(side) && (ring.size > 0 || begins) : joined(side).length > 0;
    if (!mayJoin || !areAlike(server)) return;
    if (replaced !== undefined && racks.get(replaced) !== racks.get(data.id))
      violations.push(`${process.name} replaces a node in another rack`);
    change(side, () => {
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
    const all = new Set([...kept(), ...servers.all().map(({ data }) => data)]);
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
    const side = servers.from({ process });
    repair(data, process.instruction);
    if (!areAlike()) return;
    const [what, id = ''] = process.instruction?.split(' ') ?? [];
    if (what === 'cleanup') data.cleanedAfter = Number(id) - markOf(0);
    if (what === 'decommission' && data.state === 'joined' && areAllUp(side) && ring.size > 1) {
      const before = [...ring.keys()];
      ring.delete(data.id);
      // It streams its data before it leaves.
      for (const part of parts)
        for (const other of joined(side))
          if (ownersOf(part).includes(other.data.id) && ownersOf(part, before).includes(data.id))
            other.data.parts[part] = [
              ...new Set([...(other.data.parts[part] ?? []), ...(data.parts[part] ?? [])]),
            ];
      data.state = 'left';
    }
    const isDown = !joined(side).some((other) => other.data.id === id);
    if (what === 'removenode' && ring.has(id) && isDown) change(side, () => ring.delete(id));
  }

  function write(side: Server[], part: string): void {
    const owners = ownersOf(part);
    const there = joined(side).filter(({ data }) => owners.includes(data.id));
    if (there.length * 2 <= owners.length) return;
    for (const { data } of there) data.parts[part] = [...(data.parts[part] ?? []), given];
    confirmed.get(part)?.add(given);
  }

  function judge(part: string): void {
    const owners = ownersOf(part);
    // A running member has its data even if its volume is terminating.
    const all = [...kept(), ...servers.all().map(({ data }) => data)];
    const writesOn = (some: Data[]) => some.flatMap((data) => data.parts[part] ?? []);
    const has = writesOn(all.filter(({ id }) => owners.includes(id)));
    violations.push(
      ...lostWrites(`range ${part}`, confirmed.get(part) ?? new Set(), has, () => writesOn(kept())),
    );
  }

  return {
    violations,
    keyspaces,
    isWhole: (members) =>
      ring.size === members.length &&
      areAllUp() &&
      joined().every(({ process }) => members.includes(process.name)),
    // With virtual nodes, any two members share a range, unless each replica has a rack of its own.
    commits: (counts) =>
      servers.sides().some((side) => {
        const present = joined(side).flatMap(({ data, process }) => (counts(process) ? data.id : []));
        const away = [...ring.keys()].filter((id) => !present.includes(id));
        const racksOf = (ids: string[]) => new Set(ids.map((id) => racks.get(id))).size;
        const lost = racksOf([...ring.keys()]) >= copies ? racksOf(away) : away.length;
        return lost * 2 < Math.min(copies, ring.size);
      }),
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
      servers.add(server);
      return undefined;
    },
    isReady: (process) => joined().some((server) => server.process === process),
    tick(running) {
      servers.keep(running);
      given += 1;
      for (const server of up()) if (server.data.state === 'joining') join(server);
      for (const server of up()) runCommand(server);
      for (const side of servers.sides()) spread(side, [...ring.keys()]);
      judgeTls();
      for (const part of parts) {
        for (const side of servers.sides()) write(side, part);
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
      const isIsolated = () => ring.size > 1 && joined(servers.from(servers.at(ip))).length === 1;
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
            ...(users && isIsolated() && { isIsolated: true as const }),
            fewestCopies: copies,
            ...(cleanedAfter && { cleanedAfter }),
            repaired: Object.fromEntries(keyspaces.map((name) => [name, repaired[name] ?? 0])),
            // The repair after a start is not modelled.
            caughtUpAtMs: 0,
          };
        },
        async readFromPeer() {
          await at();
          if (isIsolated()) throw cassandraError('CASSANDRA_UNREACHABLE', 'Cannot achieve consistency');
        },
        async guard() {
          await at();
          tellUsers(() => undefined);
        },
        setOwnPassword: async () => undefined,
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
