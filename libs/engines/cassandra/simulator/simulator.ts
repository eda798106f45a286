import { isDeepStrictEqual } from 'node:util';
import type { FamiliarLikeness } from '../../../members/simulator/forecast.ts';
import type { Disk, Process } from '../../../members/simulator/node.ts';
import { minorOf } from '../../../members/spec/versions.ts';
import type { Connect } from '../client/client.ts';
import { cassandraError } from '../errors.ts';
import type { CassandraSaid } from '../facts.ts';
import { markOf } from '../pod/cleanup-mark.ts';
import { isHeard, modeIn } from '../tls.ts';

/**
 * Cassandra in small, for simulated worlds: who has a place in the ring, which parts of the data each has, and what becomes of writes.
 * Clients write all the time to most copies of every part, and know what was confirmed.
 */

/** What a member keeps on its volume. */
interface Data {
  id: string;
  /** It has a place in the ring, or had one. */
  state: 'joining' | 'joined' | 'left';
  /** The address of the lost member whose place it takes. */
  replaces: string;
  /** The numbers of the writes that it has, by the part of the data. */
  parts: Record<string, number[]>;
  /** By the name of each user, which password it was told last; absent while anybody can come. */
  users?: Record<string, string>;
  /** What it compares with others now, and since when. */
  repair?: { ticks: number; keyspaces: string[] };
  repaired?: Record<string, number>;
  cleanedAfter?: number;
}

interface Server {
  process: Process;
  data: Data;
  begins: boolean;
}

export interface CassandraLikeness extends FamiliarLikeness<CassandraSaid> {
  connect: Connect;
  /** Clients may make more. */
  keyspaces: string[];
  /** Confirmed writes that none has any more who is to have them. */
  violations: string[];
  /** The ring has these members and no other. */
  isWhole(members: string[]): boolean;
  /** These may come to whoever runs, and nobody else. */
  lets(users: string[]): boolean;
  /** All who have a place in the ring have their data on volumes that stay. */
  isRecoverable(): boolean;
  /** Every confirmed write is on some volume. */
  hasAllData(): boolean;
}

const parts = ['a', 'b', 'c', 'd', 'e', 'f'];
const copies = 3;

const versionOf = ({ image }: Process): string => image.split(':').at(-1) ?? '';

const dataOf = (disk: Disk): Data | undefined => disk['data'] as Data | undefined;

/** As a hash does it: any order will do that is another one for each part. */
function rank(part: string, id: string): number {
  let hash = 7;
  for (const character of part + id) hash = (hash * 31 + character.charCodeAt(0)) % 1_000_003;
  return (hash * 7919) % 1_000_003;
}

const repairTicks = 3;

/** `now`: later than whatever it is compared with, if absent. */
export function cassandraLikeness(
  disks?: () => Map<string, Disk>,
  now = () => Number.MAX_SAFE_INTEGER,
): CassandraLikeness {
  let servers: Server[] = [];
  let given = 0;
  /** The ids that have a place, and where each was last. All know it alike. */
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

  /** Whoever is to have a part gets what any other of them has. `ids` had it before. */
  function spread(before: string[]): void {
    for (const part of parts) {
      const known = new Set(
        joined()
          .filter(({ data }) => [...ownersOf(part, before), ...ownersOf(part)].includes(data.id))
          .flatMap(({ data }) => data.parts[part] ?? []),
      );
      const owners = ownersOf(part);
      const isOwned = joined().some(({ data }) => owners.includes(data.id));
      // What a member has given away goes, as `nodetool cleanup` does it.
      for (const { data } of joined())
        if (owners.includes(data.id)) data.parts[part] = [...known];
        else if (isOwned) delete data.parts[part];
    }
  }

  /** The ring changes, and data moves before anybody counts on it. */
  function change(by: () => void): void {
    const before = [...ring.keys()];
    by();
    spread(before);
  }

  /** Two that run must always hear each other, however far they have come to speak TLS. */
  function judgeTls(): void {
    for (const { process } of joined())
      for (const { process: other } of joined())
        if (!isHeard(versionOf(process), modeIn(process.settings), modeIn(other.settings)))
          violations.push(`${other.name} does not hear ${process.name}`);
  }

  const areAllUp = () => joined().length === ring.size;

  /** Data moves between members of one version alone. */
  const areAlike = (...more: Server[]) =>
    new Set([...joined(), ...more].map(({ process }) => minorOf(versionOf(process)))).size === 1;

  function join(server: Server): void {
    const { data, process, begins } = server;
    // Nobody tells it of any other.
    if (begins && joined().length === 0) ring.clear();
    const [known] = joined();
    const [replaced] = [...ring].find(([, ip]) => ip === data.replaces) ?? [];
    const mayJoin = replaced === undefined ? areAllUp() && (ring.size > 0 || begins) : joined().length > 0;
    if (!mayJoin || !areAlike(server)) return;
    if (replaced !== undefined && racks.get(replaced) !== racks.get(data.id))
      violations.push(`${process.name} takes a place in another rack`);
    change(() => {
      if (replaced !== undefined) ring.delete(replaced);
      ring.set(data.id, process.ip);
      data.state = 'joined';
    });
    if (!known) return;
    if (!known.data.users) violations.push(`${process.name} joins while anybody can come`);
    data.users = { ...known.data.users };
  }

  /** Whoever is away hears of it later. */
  function tellUsers(change: (users: Record<string, string>) => void): void {
    const all = new Set([...kept(), ...servers.map(({ data }) => data)]);
    for (const data of all) {
      if (!ring.has(data.id)) continue;
      data.users ??= {};
      change(data.users);
    }
  }

  /** Again and again, as long as it is told to. What comes meanwhile has to wait for the next time. */
  function repair(data: Data, told = ''): void {
    if (!told.startsWith('repair')) {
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

  function obey({ data, process }: Server): void {
    repair(data, process.told);
    if (!areAlike()) return;
    const [what, id = ''] = process.told?.split(' ') ?? [];
    if (what === 'cleanup') data.cleanedAfter = Number(id) - markOf(0);
    if (what === 'decommission' && data.state === 'joined' && areAllUp() && ring.size > 1) {
      const before = [...ring.keys()];
      ring.delete(data.id);
      // It is still there to give away what it has.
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
    // Who runs has it, also on a volume that goes with its pod.
    const has = new Set(
      [...kept(), ...servers.map(({ data }) => data)]
        .filter(({ id }) => owners.includes(id))
        .flatMap((data) => data.parts[part] ?? []),
    );
    const anywhere = new Set(kept().flatMap((data) => data.parts[part] ?? []));
    const all = confirmed.get(part) ?? new Set();
    const missing = [...all].filter((number) => !has.has(number));
    // What no volume has any more is nobody's fault, and not to be found again.
    for (const number of missing) all.delete(number);
    const lost = missing.filter((number) => anywhere.has(number));
    if (lost.length > 0) violations.push(`nobody who is to have part ${part} has ${lost.join()} of it`);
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
      if ((racks.get(data.id) ?? rack) !== rack) violations.push(`${process.name} begins in another rack`);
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
      for (const server of up()) obey(server);
      spread([...ring.keys()]);
      judgeTls();
      for (const part of parts) {
        write(part);
        judge(part);
      }
    },
    diskOf(name, answers) {
      const said = answers[name];
      if (!said?.ok) return undefined;
      for (const [id, ip] of Object.entries(said.value.peers)) if (!ring.has(id)) ring.set(id, ip);
      for (const [id, rack] of Object.entries(said.value.racks)) racks.set(id, rack);
      const data: Data = {
        id: said.value.id,
        state: 'joined',
        replaces: '',
        parts: {},
        ...(said.value.users && { users: { ...said.value.users } }),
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
          };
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
