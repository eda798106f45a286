import {
  type AccessFact,
  compareVersions,
  type Disk,
  lostWrites,
  majorityOf,
  Network,
  noAccess,
  simulatedTenancy,
  type WritingSimulator,
} from '../../../sdk/internal/engine.ts';
import type { Connect, MysqlServer } from '../client/client.ts';
import { mysqlError } from '../errors.ts';
import { isServing, type MysqlStatus, type Peer, type ServerFact } from '../facts.ts';
import { neededVersion } from '../pod/start.ts';
import { skippedLts } from '../upgrade-path.ts';
import { type Data, dataOf, type Group, type Server, setOf, versionOf } from './server.ts';

/**
 * Simulates Group Replication: membership, elections and commits. Clients write continuously to every server that
 * accepts writes, and track which were acknowledged.
 */

export interface MysqlSimulator extends WritingSimulator<MysqlStatus> {
  connect: Connect;
  /** Acknowledged writes missing from a primary, and split brains. */
  violations(): string[];
  /** Whether this many members are in one writable group. */
  isWhole(members: number): boolean;
  /** Tests the primary's users and databases. */
  hasAccess(is: (access: AccessFact) => boolean): boolean;
}

interface SimulatorOptions {
  /** The contents of the volumes that are not being deleted. */
  disks?(): Map<string, Disk>;
  /** Whether clients are writing. */
  isOpen?(): boolean;
  /** Whether the applier of a member that joins a group with so many ONLINE members deadlocks. */
  deadlocks?(online: number): boolean;
}

/** The time until an unreachable member is expelled. */
const timeoutTicks = 4;

/** Some of the variables that a server reads only when it starts. */
const readOnly =
  /^(performance_schema|lower_case_table_names|skip_|innodb_(page_size|buffer_pool_instances))/;

export function mysqlSimulator({
  disks = () => new Map(),
  isOpen = () => false,
  deadlocks = () => false,
}: SimulatorOptions = {}): MysqlSimulator {
  const servers = new Network<Server>();
  const confirmed = new Set<number>();
  const violations: string[] = [];
  const setups: Record<string, string> = {};
  let given = 0;

  const { all } = servers;
  const kept = () => [...disks().values()].flatMap((disk) => dataOf(disk)?.writes ?? []);
  const membersOf = (group: Group) => [...group.silentTicks.keys()];
  /** A restarted member is in no group. */
  const within = (group: Group, side: Server[]) => side.filter((each) => each.group === group);
  const reachableIn = (group: Group) =>
    within(
      group,
      servers.bestSide((side) => within(group, side).length),
    );
  const primaryOf = (group: Group) =>
    reachableIn(group).find(({ process }) => process.name === group.primary);
  const hasMajority = (group: Group) => reachableIn(group).length * 2 > group.silentTicks.size;
  const isInMajority = (server: Server) =>
    server.group !== undefined && hasMajority(server.group) && reachableIn(server.group).includes(server);
  const groups = () => [...new Set(all().flatMap(({ group }) => group ?? []))];

  /** The lowest version wins, then the earliest to join. */
  function elect(group: Group): void {
    const heard = reachableIn(group).filter(({ recovering }) => recovering === 0);
    const isThere = heard.some(({ process }) => process.name === group.primary);
    // A primary beyond a partition keeps its role until it is expelled.
    const isApart = within(group, servers.up()).some(
      (each) => each.process.name === group.primary && !isInMajority(each),
    );
    if ((isThere || isApart) && group.silentTicks.has(group.primary)) return;
    const [first] = heard.sort((a, b) => compareVersions(versionOf(a.process), versionOf(b.process)));
    group.primary = first?.process.name ?? '';
  }

  function keepGroups(): void {
    for (const server of all())
      if (server.group?.isStale && servers.from(server).some(isInMajority)) server.group = undefined;
    for (const group of groups()) {
      const heard = reachableIn(group).map(({ process }) => process.name);
      for (const name of membersOf(group)) {
        const ticks = heard.includes(name) ? 0 : (group.silentTicks.get(name) ?? 0) + 1;
        group.silentTicks.set(name, ticks);
      }
      if (!hasMajority(group)) continue;
      for (const [name, ticks] of group.silentTicks) if (ticks > timeoutTicks) expel(group, name);
      spread(group);
      elect(group);
      for (const server of reachableIn(group)) recover(server, group);
    }
  }

  const onlineIn = (group: Group) => reachableIn(group).filter(({ recovering }) => recovering === 0);

  /** Reachable members get every write that any of them has. */
  function spread(group: Group): void {
    const online = onlineIn(group);
    const applied = online.flatMap(({ data }) => data.writes);
    const known = [...new Set([...applied, ...reachableIn(group).flatMap(({ received }) => received)])];
    const { access = noAccess } = servers.get(group.primary)?.data ?? {};
    for (const server of online) {
      server.data.writes = [...known];
      server.data.access = structuredClone(access);
      server.received = [];
    }
  }

  function remove(group: Group, name: string): void {
    group.silentTicks.delete(name);
    const server = servers.get(name);
    if (server?.group === group) server.group = undefined;
  }

  /** Beyond a partition it stays ONLINE, with its peers UNREACHABLE. */
  function expel(group: Group, name: string): void {
    const server = within(group, servers.up()).find(({ process }) => process.name === name);
    if (server) server.group = { ...structuredClone(group), isStale: true };
    remove(group, name);
  }

  function recover(server: Server, group: Group): void {
    const primary = primaryOf(group);
    if (server.recovering === 0 || !primary) return;
    server.recovering -= 1;
    if (server.recovering > 0) return;
    const isCopied = server.data.writes.length === 0;
    server.data.writes = [...new Set([...server.data.writes, ...primary.data.writes])];
    server.received = [];
    server.data.access = structuredClone(primary.data.access);
    // After a clone, the member restarts outside the group.
    if (isCopied && server.data.writes.length > 0) remove(group, server.process.name);
  }

  function write(): void {
    const taking = groups().filter(
      (group) => hasMajority(group) && servers.get(group.primary)?.group === group,
    );
    if (taking.length > 1) violations.push(`${taking.length} groups accept writes`);
    for (const group of taking) {
      const primary = primaryOf(group);
      if (!primary) continue;
      const number = ++given;
      primary.data.writes.push(number);
      const replicas = onlineIn(group).filter((each) => each !== primary);
      // Occasionally a replica persists the write late.
      for (const [index, { data, received }] of replicas.entries())
        ((number + index) % 3 === 0 ? received : data.writes).push(number);
      // A RECOVERING member counts for the majority, so it has the message and can pass it on.
      for (const { recovering, received } of reachableIn(group)) if (recovering > 0) received.push(number);
      confirmed.add(number);
      violations.push(...lostWrites(group.primary, confirmed, primary.data.writes, kept));
    }
  }

  function factOf({ data, group, process, recovering }: Server): ServerFact {
    const heard = group ? within(group, servers.from({ process })).map((each) => each.process.name) : [];
    const leads = (name: string) =>
      name === group?.primary || (group?.isMultiPrimary === true && servers.get(name)?.recovering === 0);
    const peers = group
      ? membersOf(group).map((name): Peer => {
          const isHeard = heard.includes(name);
          const isOnline = isHeard && servers.get(name)?.recovering === 0;
          return { name, isHeard, isOnline, isPrimary: leads(name) };
        })
      : [];
    return {
      id: data.id,
      version: versionOf(process),
      isBusy: false,
      isBeginning: false,
      state: group === undefined ? 'offline' : recovering > 0 ? 'recovering' : 'online',
      isPrimary: leads(process.name),
      isMultiPrimary: group?.isMultiPrimary === true,
      group: peers.sort((a, b) => (a.name < b.name ? -1 : 1)),
      has: group === undefined ? setOf(data.writes) : null,
      access: leads(process.name) ? structuredClone(data.access) : noAccess,
      ...(leads(process.name) && Object.keys(setups).length > 0 && { setups: { ...setups } }),
      areEventsLate: false,
      ...(group && recovering === Number.POSITIVE_INFINITY && { isDeadlocked: true }),
    };
  }

  const connect: Connect = (ip): MysqlServer => {
    async function at(): Promise<Server> {
      const server = servers.at(ip);
      if (!server) throw mysqlError('MYSQL_UNREACHABLE', ip);
      return server;
    }
    const access = () => at().then((own) => (servers.get(own.group?.primary ?? '') ?? own).data.access);
    return {
      look: async () => factOf(await at()),
      async begin(isMultiPrimary) {
        const server = await at();
        const { name } = server.process;
        server.group = { silentTicks: new Map([[name, 0]]), primary: name, isMultiPrimary };
      },
      async join(seeds, _isEmpty, isMultiPrimary) {
        const server = await at();
        const names = seeds.map((seed) => seed.split('.')[0]);
        const group = groups().find((each) => hasMajority(each) && names.includes(each.primary));
        if (!group || (group.isMultiPrimary === true) !== isMultiPrimary) return;
        if (!servers.from(server).some(isInMajority)) return;
        group.silentTicks.set(server.process.name, 0);
        const recovering = deadlocks(onlineIn(group).length) ? Number.POSITIVE_INFINITY : 2;
        Object.assign(server, { group, recovering, received: [] });
      },
      async leave() {
        const server = await at();
        const { group } = server;
        if (server.recovering === 0) server.data.writes.push(...server.received.splice(0));
        if (group && isInMajority(server)) {
          remove(group, server.process.name);
          elect(group);
        }
        server.group = undefined;
        return true;
      },
      isApplying: async () => Number.isFinite((await at()).recovering),
      async handOver(id) {
        const { group, process } = await at();
        const candidate = servers.from({ process }).find(({ data }) => data.id === id);
        if (!group || candidate?.group !== group)
          throw mysqlError('MYSQL_REFUSED', 'the candidate is not in the group');
        group.primary = candidate.process.name;
      },
      async changeMode(isMultiPrimary) {
        const { group, process } = await at();
        if (!group) throw mysqlError('MYSQL_REFUSED', 'the member is not in a group');
        spread(group);
        Object.assign(group, { isMultiPrimary, primary: process.name });
      },
      setVariables: async (values) =>
        at().then(() => Object.keys(values).filter((name) => readOnly.test(name))),
      async lacks(transactions) {
        const { data, received } = await at();
        const [, ...numbers] = transactions.split(':');
        return setOf(numbers.map(Number).filter((number) => ![...data.writes, ...received].includes(number)));
      },
      async takePassword() {
        await at();
      },
      async keepUser(name, _password, version) {
        (await access()).users[name] = version;
      },
      ...simulatedTenancy(access),
      async setUp({ database, version }) {
        await access();
        setups[database] = version;
      },
      async keepDatabase(name, owner) {
        (await access()).databases[name] = owner;
      },
      async dropDatabase(name) {
        delete (await access()).databases[name];
      },
      async endUser(name) {
        delete (await access()).users[name];
      },
      endClientSessions: () => at().then(() => 0),
      allowWrites: async () => undefined,
      takeEvents: async () => undefined,
      keepSessionHook: async () => undefined,
      close: () => undefined,
    };
  };

  return {
    connect,
    violations: () => violations,
    commits: (counts) =>
      groups().some((group) =>
        (group.isMultiPrimary ? onlineIn(group) : [primaryOf(group)]).some((primary) =>
          servers.acknowledges(primary, reachableIn(group), majorityOf(group.silentTicks.size), counts),
        ),
      ),
    hasAccess: (is) => groups().some(({ primary }) => is(servers.get(primary)?.data.access ?? noAccess)),
    isWhole: (members) =>
      all().filter((each) => each.group !== undefined && isServing(factOf(each))).length === members &&
      groups().filter(hasMajority).length === 1,
    start(process) {
      const { disk } = process;
      const version = versionOf(process);
      disk['data'] ??= {
        id: `server-${++given}-${process.name}`,
        writes: [],
        version,
        access: { ...structuredClone(noAccess), tenantDatabases: {} },
      } satisfies Data;
      const data = disk['data'] as Data;
      if (compareVersions(data.version, version) > 0) return `${neededVersion}${data.version}`;
      if (skippedLts(data.version, version)) return `Invalid MySQL server upgrade from ${data.version}`;
      data.version = version;
      const report = disk['group'] as Peer[] | undefined;
      delete disk['group'];
      const group = report && observedGroup(report);
      servers.add({ process, data, group, received: [], recovering: 0 });
      return undefined;
    },
    diskOf(name, answers) {
      const answer = answers[name];
      if (!answer?.ok) return undefined;
      const { id, version, group, access } = answer.value;
      Object.assign(setups, answer.value.setups);
      const data: Data = { id, version, access, writes: answer.value.has === '' ? [] : [1] };
      return { data, ...(isServing(answer.value) && { group }) };
    },
    isReady({ name }) {
      const server = servers.get(name);
      return server !== undefined && isServing(factOf(server));
    },
    tick(running) {
      servers.keep(running);
      keepGroups();
      if (isOpen()) write();
    },
  };

  /** The group shared with the observed peers. */
  function observedGroup(peers: Peer[]): Group {
    const isMember = (group: Group) => peers.some(({ name }) => group.silentTicks.has(name));
    return (
      groups().find(isMember) ?? {
        silentTicks: new Map(peers.map(({ name }) => [name, 0])),
        primary: peers.find(({ isPrimary }) => isPrimary)?.name ?? '',
        isMultiPrimary: peers.filter(({ isPrimary }) => isPrimary).length > 1,
      }
    );
  }
}
