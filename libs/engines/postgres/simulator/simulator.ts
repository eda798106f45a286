import { isDeepStrictEqual } from 'node:util';
import {
  type AccessFact,
  configAnnotation,
  type Disk,
  type KubeObject,
  lostWrites,
  Network,
  noAccess,
  reaches,
  type SettingVerdict,
  serverVersion,
  type WritingSimulator,
} from '../../../sdk/internal/engine.ts';
import type { Connect, PostgresServer } from '../client/client.ts';
import { postgresError } from '../errors.ts';
import {
  fencingStandbys,
  noStandbys,
  type PostgresStatus,
  type ServerFact,
  type UpgradeBlockers,
} from '../facts.ts';
import { localeIn } from '../locale.ts';
import { loweredLine, standbyLine } from '../pod/files.ts';
import { upgradeLine } from '../pod/major-upgrade.ts';
import { noSlotSync, type SlotSync } from '../slots.ts';
import { acceptedConnectionsOf, type Data, dataOf, isOnlyTls, type Server } from './server.ts';
import { reload, type Settings, startedWith } from './settings.ts';

/** Images whose libc or ICU differs from the one that built the simulated indexes. */
export const imagesWithOtherCollation = new Set<string>();

/**
 * Simulates PostgreSQL's roles, replication and commits. Clients write continuously to every server that accepts
 * writes, and track which were acknowledged.
 */

export interface PostgresSimulator extends WritingSimulator<PostgresStatus> {
  connect: Connect;
  /** What blocks a major upgrade. */
  obstacles: string[];
  /** Acknowledged writes missing from a server that acknowledges new ones. */
  violations(): string[];
  /** Whether this member would acknowledge a write that no replica has. */
  acknowledgesAlone(name: string): boolean;
  /** Whether there is a primary with this many streaming replicas, and no paused subscription. */
  isWhole(replicas: number): boolean;
  /** Whether this member runs, and is out of recovery. */
  isPromoted(name: string | undefined): boolean;
  /** Tests the primary's users and databases. */
  hasAccess(is: (access: AccessFact) => boolean): boolean;
}

interface SimulatorOptions {
  /** The contents of the volumes that are not being deleted. */
  disks?(): Map<string, Disk>;
  /** Whether clients are writing. */
  isOpen?(): boolean;
  /** The member behind the primary Service. Defaults to the actual primary. */
  found?(): string | undefined;
  podOf?(name: string): KubeObject | undefined;
  blockers?: UpgradeBlockers | undefined;
  /** What the real servers have said about the edit of a forecast. */
  verdicts?: SettingVerdict[] | undefined;
}

export function postgresSimulator({
  disks = () => new Map(),
  isOpen = () => false,
  found,
  podOf = () => undefined,
  blockers,
  verdicts = [],
}: SimulatorOptions = {}): PostgresSimulator {
  const servers = new Network<Server>();
  const confirmed = new Set<number>();
  const violations: string[] = [];
  const { obstacles = [], physicalObstacles = [] } = structuredClone(blockers) ?? {};
  const readAtStart = verdicts.filter(({ needsRestart }) => needsRestart).map(({ name }) => name);
  let given = 0;

  const { all, up, get: namedAs } = servers;
  const kept = () => [...disks().values()].flatMap((disk) => dataOf(disk)?.writes ?? []);
  const isLeading = ({ data, isWaiting }: Server) => !data.isReplica && !isWaiting && !data.isGetting;
  const foundPrimary = () => (found ? namedAs(found()) : up().find(isLeading));
  const feeds = (primary: Server, server: Server) =>
    isLeading(primary) && servers.from(server).includes(primary);
  const writable = () => up().filter((each) => isLeading(each) && !each.data.isDesignated);
  const isPrefix = (one: number[], other: number[]) =>
    one.length <= other.length && one.every((write, index) => write === other[index]);

  function copyAll({ data }: Server, { data: from }: Server, behind = 0): void {
    const { writes, timeline, left, access, setups, locale, subscription } = structuredClone(from);
    Object.assign(data, {
      writes: writes.slice(0, writes.length - behind),
      timeline,
      left,
      access,
      setups,
      locale,
      subscription,
    });
  }

  function link(): void {
    for (const server of up()) {
      const { data, process } = server;
      if (data.isGetting) {
        const primary = foundPrimary();
        if (primary && feeds(primary, server)) {
          data.writes = [...primary.data.writes];
          data.access = structuredClone(primary.data.access);
          data.setups = primary.data.setups;
          data.locale = primary.data.locale;
          data.subscription = primary.data.subscription;
        }
        continue;
      }
      if (server.isWaiting) {
        const primary = foundPrimary();
        if (!primary || primary === server || !feeds(primary, server)) continue;
        if (server.tls?.without === false && primary.tls?.withTls === false) continue;
        copyAll(server, primary);
        Object.assign(data, { isReplica: true, follows: null, isSecured: false });
        Object.assign(data, { confirming: noStandbys, isRecloning: false, isDesignated: false });
        server.isWaiting = false;
        continue;
      }
      if (!data.isReplica) continue;
      const primary = namedAs(data.follows);
      const isHeard = !data.isSecured || primary?.tls?.withTls !== false;
      const isGone = !primary || !feeds(primary, server) || !isHeard;
      server.isLinked = !isGone && isPrefix(data.writes, primary.data.writes);
      if (!primary || !server.isLinked) continue;
      // Occasionally a replica lags, but only while writes arrive.
      const behind =
        !primary.data.isDesignated && (given + process.name.length + all().indexOf(server)) % 3 === 0 ? 1 : 0;
      const { length } = primary.data.writes;
      copyAll(server, primary, Math.min(behind, length - data.writes.length));
    }
  }

  const replicasOf = ({ process }: Server) =>
    up().filter((each) => each.isLinked && each.data.follows === process.name);

  function write(): void {
    for (const primary of writable()) {
      const { data, process } = primary;
      data.writes.push(++given);
      link();
      const { count, names } = data.confirming;
      const copies = replicasOf(primary).filter(({ process: copy }) => names.includes(copy.name));
      const isConfirmed = (index: number) =>
        copies.filter((copy) => copy.data.writes.length > index).length >= count;
      const before = confirmed.size;
      data.writes.forEach((number, index) => {
        if (isConfirmed(index)) confirmed.add(number);
      });
      primary.awaitedTicks = isConfirmed(data.writes.length - 1) ? 0 : primary.awaitedTicks + 1;
      if (confirmed.size > before) violations.push(...lostWrites(process.name, confirmed, data.writes, kept));
    }
  }

  const positionOf = ({ timeline, writes }: Data) => ({
    timeline,
    bytes: writes.length.toString(16).toUpperCase().padStart(16, '0'),
  });

  function factOf(server: Server): ServerFact {
    const { data, id, isLinked, process, awaitedTicks } = server;
    const isPrimary = !data.isReplica;
    const slots = [...new Set([...(data.slots ?? []), ...(data.slotSync?.own ?? [])])].sort();
    // A forecast has no pods to ask.
    const isGiving =
      podOf(process.name)?.metadata.annotations?.[configAnnotation]?.includes(upgradeLine) ?? blockers;
    return {
      ...(isPrimary && isGiving && { obstacles: [...obstacles], physicalObstacles }),
      ...(data.isGetting && { uncopied: 0 }),
      ...(data.slotSync && { slotSync: structuredClone(data.slotSync) }),
      ...(isPrimary && slots.length > 0 && { slots }),
      ...(isPrimary && data.subscription === 'paused' && { hasPausedSubscriptions: true }),
      ...(data.locale && { locale: data.locale }),
      ...(data.isDesignated && { standby: { timeline: data.timeline } }),
      id,
      isPrimary,
      isLinked: !isPrimary && isLinked,
      restartFor: server.settings.pending,
      ...(isPrimary && !data.isDesignated && { limits: server.settings.limits }),
      ...(server.settings.loaded.includes(loweredLine) && { hasLoweredLimits: true }),
      version: serverVersion(process),
      follows: isPrimary ? null : data.follows,
      isSecured: !isPrimary && data.isSecured,
      position: isPrimary || data.follows !== null ? null : positionOf(data),
      confirming: isPrimary ? data.confirming : noStandbys,
      copies: replicasOf(server)
        .map((copy) => copy.process.name)
        .sort(),
      isAwaited: isPrimary && awaitedTicks > 3,
      access: isPrimary ? data.access : noAccess,
      ...(isPrimary && data.setups && { setups: data.setups }),
    };
  }

  function restart(server: Server): void {
    server.id = `run-${++given}`;
    server.settings = startedWith(server.settings.loaded);
  }

  const connect: Connect = (ip, { tls }): PostgresServer => {
    async function at(): Promise<Server> {
      const server = all().find(({ process }) => process.ip === ip);
      if (!server || server.isWaiting || !servers.at(ip))
        throw postgresError('POSTGRES_UNREACHABLE', server && !server.isWaiting ? `${ip}: timeout` : ip);
      if (server.tls?.[tls ? 'withTls' : 'without'] === false)
        throw postgresError('POSTGRES_REFUSED', `${ip}: ${tls ? 'TLS is not enabled' : 'no encryption'}`);
      return server;
    }
    async function changeSlots(change: Partial<SlotSync>): Promise<void> {
      const { data } = await at();
      data.slotSync = { ...noSlotSync, ...data.slotSync, ...change };
    }
    return {
      look: async () => factOf(await at()),
      async staleCollations() {
        const { image = '' } = all().find(({ process }) => process.ip === ip)?.process ?? {};
        const stale = { name: 'app', example: 'the locale had version 1, and now 2', statements: [] };
        return { stale: imagesWithOtherCollation.has(image) ? [stale] : [], isComplete: true };
      },
      keepMemberSlots: (names) => changeSlots({ physical: names, awaited: names }),
      streamFrom: (streamsFrom) => changeSlots({ streamsFrom }),
      dropSlots: () => changeSlots({ own: [], physical: [] }),
      keepWal: async () => undefined,
      async turnAway() {
        const server = await at();
        Object.assign(server, { isLinked: false });
        Object.assign(server.data, { follows: null, isSecured: false });
        return true;
      },
      async detachedAt(id) {
        const server = await at();
        return server.id === id ? factOf(server).position : null;
      },
      endSessions: async () => void (await at()),
      async awaitReplay() {
        const server = await at();
        const from = namedAs(server.data.follows);
        if (
          !from ||
          !reaches(from.process, server.process) ||
          !isPrefix(server.data.writes, from.data.writes)
        )
          return false;
        copyAll(server, from);
        return true;
      },
      reached: async () => positionOf((await at()).data),
      shows: async () => positionOf((await at()).data),
      async lead(position, timeline, confirming) {
        const { data } = await at();
        data.confirming = confirming;
        if (data.follows !== null || positionOf(data).bytes !== position.bytes) return false;
        Object.assign(data, { isReplica: false, timeline });
        data.slots = data.slotSync?.synced;
        data.slotSync &&= { ...noSlotSync, own: data.slotSync.synced };
        data.left[position.timeline] = data.writes.length;
        return true;
      },
      async designate(position, confirming) {
        const { data } = await at();
        if (data.follows !== null || positionOf(data).bytes !== position.bytes) return false;
        Object.assign(data, { isReplica: false, isDesignated: true, confirming });
        return true;
      },
      async leaveSource() {
        Object.assign((await at()).data, { isReplica: true, isDesignated: false, follows: null });
      },
      async demote() {
        const server = await at();
        restart(server);
        server.data.isDesignated = true;
      },
      // The simulator has no source.
      finishReplay: async () => (await at()).data.isDesignated === true,
      async promoteStandby(_present, timeline) {
        const { data } = await at();
        data.left[data.timeline] = data.writes.length;
        Object.assign(data, { isDesignated: false, timeline });
        return true;
      },
      async lacksFor({ timeline, bytes }) {
        const { data } = await at();
        const length = Number.parseInt(bytes, 16);
        const isOwn =
          timeline === data.timeline ? length <= data.writes.length : length <= (data.left[timeline] ?? -1);
        return isOwn ? undefined : 'diverged';
      },
      async follow(host, _name, isSecured) {
        const server = await at();
        const [follows = null] = host.split('.');
        const isChange = server.data.follows !== follows || server.data.isSecured !== isSecured;
        if (server.data.follows !== follows) Object.assign(server, { isLinked: false });
        Object.assign(server.data, { follows, isSecured });
        return isChange;
      },
      restoreAccount: async () => void (await at()),
      async confirmBy(confirming) {
        const server = await at();
        // The real client waits for one LSN, so a replica that always lags a little gets there: here, in a later attempt.
        if (isDeepStrictEqual(server.data.confirming, confirming))
          for (const replica of replicasOf(server))
            if (reaches(replica.process, server.process)) copyAll(replica, server);
        server.data.confirming = confirming;
        const { length } = server.data.writes;
        const whole = replicasOf(server).filter(
          ({ process, data }) => confirming.names.includes(process.name) && data.writes.length === length,
        );
        return whole.length >= confirming.count;
      },
      async beginAnew(_how, isRestarted) {
        const server = await at();
        server.data.isRecloning = true;
        if (!isRestarted) return;
        Object.assign(server, { isWaiting: true, isLinked: false });
        restart(server);
      },
      restart: async () => restart(await at()),
      checkpoint: async () => void (await at()),
      preparedTransactions: async () => 0,
      async configure(text) {
        const server = await at();
        reload(server.settings, text, readAtStart);
        if (server.tls?.withTls) server.tls.without = !isOnlyTls(text);
      },
      async setUp({ database, version }) {
        const { data } = await at();
        data.setups = { ...data.setups, [database]: version };
      },
      async keepUser(name, _password, version) {
        (await at()).data.access.users[name] = version;
      },
      async keepDatabase(name, owner) {
        (await at()).data.access.databases[name] = owner;
      },
      async dropDatabase(name) {
        delete (await at()).data.access.databases[name];
      },
      async endUser(name) {
        delete (await at()).data.access.users[name];
      },
      upgradeBlockers: async () => ({ obstacles: [...obstacles], physicalObstacles }),

      async closeToClients() {
        const { data } = await at();
        data.confirming = fencingStandbys;
        data.subscription &&= 'paused';
        link();
        return true;
      },

      hasPassedOn: async () => servers.from(servers.at(ip)).some((each) => each.data.isGetting),
      async forgetSuccessor() {
        await at();
      },
      async resumeSubscriptions() {
        const { data, process } = await at();
        if (data.isGetting || isDeepStrictEqual(data.confirming, fencingStandbys))
          violations.push(`${process.name} takes a publisher's rows during a cutover`);
        data.subscription &&= 'enabled';
      },
      async release() {
        (await at()).data.isGetting = false;
      },
    };
  };

  return {
    connect,
    obstacles,
    commits: (counts) =>
      writable().some((primary) => {
        const { count, names } = primary.data.confirming;
        const standbys = replicasOf(primary).filter(({ process }) => names.includes(process.name));
        return servers.acknowledges(primary, standbys, count, counts);
      }),
    hasAccess: (is) => all().some((each) => isLeading(each) && is(each.data.access)),
    isPromoted: (name) =>
      all().some((each) => each === namedAs(name) && isLeading(each) && !each.data.isDesignated),
    violations: () => violations,
    acknowledgesAlone: (name) =>
      all().some((each) => each === namedAs(name) && isLeading(each) && each.data.confirming.count === 0),
    isWhole: (replicas) =>
      all().some(
        (each) =>
          isLeading(each) && replicasOf(each).length === replicas && each.data.subscription !== 'paused',
      ),
    start(process) {
      const { name, disk, command } = process;
      const pod = podOf(name);
      const isUpgradeTarget = command.at(-1) === 'successor';
      const isDesignated = command.at(-1) === 'standby';
      const isFirst = command.at(-1) === 'first' || isUpgradeTarget || isDesignated;
      const isNew = dataOf(disk) === undefined;
      const major = Number.parseInt(serverVersion(process), 10);
      disk['data'] ??= {
        writes: [],
        timeline: 1,
        left: {},
        isReplica: !isFirst,
        isDesignated,
        follows: null,
        isSecured: false,
        confirming: noStandbys,
        isRecloning: !isFirst,
        access: structuredClone(noAccess),
        isGetting: isUpgradeTarget,
        locale: localeIn(process.settings),
        subscription: 'enabled',
        major,
      } satisfies Data;
      const data = disk['data'] as Data;
      // An observed server runs, also where the sandbox has given it another version than its tag.
      if ('isLinked' in disk && major > 0) data.major = major;
      if (data.major !== major) return `database files are incompatible with server: ${data.major}`;
      if (!data.isReplica && pod?.metadata.annotations?.[configAnnotation]?.includes(standbyLine))
        data.isDesignated = true;
      const isLinked = disk['isLinked'] === true;
      delete disk['isLinked'];
      const observed = disk['settings'] as Partial<Settings> | undefined;
      delete disk['settings'];
      servers.add({
        process,
        settings: { ...startedWith(process.settings), ...observed },
        data,
        id: `run-${++given}`,
        isLinked,
        awaitedTicks: 0,
        isWaiting: data.isRecloning || (isNew && !isFirst),
        tls: pod && acceptedConnectionsOf(pod),
      });
      return undefined;
    },
    diskOf(name, answers) {
      const answer = answers[name];
      if (!answer?.ok) return undefined;
      const { isPrimary, follows, isSecured, isLinked, confirming, access, uncopied, version } = answer.value;
      const data: Data = {
        writes: [],
        timeline: 1,
        left: {},
        isReplica: !isPrimary,
        isDesignated: answer.value.standby !== undefined,
        follows,
        isSecured,
        confirming,
        access: structuredClone(access),
        setups: answer.value.setups,
        slotSync: structuredClone(answer.value.slotSync),
        slots: answer.value.slots,
        locale: answer.value.locale,
        isRecloning: false,
        isGetting: uncopied !== undefined,
        major: Number.parseInt(version, 10),
      };
      const settings: Partial<Settings> = {
        pending: answer.value.restartFor,
        ...(answer.value.limits && { limits: answer.value.limits }),
        verdicts: verdicts.filter(({ member }) => member === name),
      };
      return { data, isLinked, settings };
    },
    isReady({ name }) {
      const server = servers.get(name);
      return server !== undefined && (isLeading(server) || server.isLinked);
    },
    tick(running) {
      servers.keep(running);
      link();
      if (isOpen()) write();
    },
  };
}
