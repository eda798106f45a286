import type { Process } from '../../../members/simulator/node.ts';
import { compareVersions } from '../../../members/spec/versions.ts';
import type { EtcdAlarm, EtcdStatus } from '../client/messages.ts';
import { type DatabaseFile, mayDefragment, mostInUse } from '../database.ts';
import type { MemberFact } from '../facts.ts';
import type { Data } from './data.ts';

/** How much the databases of simulated members have in them, and how large their files are. */

interface Member {
  process: Process;
  data: Data;
  version: string;
}

/** How much is in use after most keys were deleted, and how much in a full database of etcd's own quota. */
const fewBytes = 50_000_000;
const manyBytes = 2_100_000_000;

/** For how many ticks a member serves nobody while it writes its file anew. */
const ticksToDefragment = 3;

export class Databases {
  inUseBytes = fewBytes;
  /** The ids of the members whose databases were full. */
  full: string[] = [];

  /** Clients write until this member has no more room. */
  fill(members: Member[], id: string): void {
    this.full = [...new Set([...this.full, id])];
    this.inUseBytes = manyBytes;
    for (const { data } of members) data.sizeBytes = manyBytes;
  }

  /** Clients have written a lot, and most of it is deleted and forgotten: the files stay as large as they were. */
  empty(members: Member[]): void {
    this.inUseBytes = fewBytes;
    for (const { data } of members) data.sizeBytes = manyBytes;
  }

  fileOf({ data }: Pick<Member, 'data'>): DatabaseFile {
    return { sizeBytes: data.sizeBytes ?? this.inUseBytes, inUseBytes: this.inUseBytes };
  }

  statusOf(member: Member): Pick<EtcdStatus, 'alarms' | 'dbSizeBytes' | 'dbSizeInUseBytes'> {
    const isTold = compareVersions(member.version, '3.4.0') >= 0;
    const alarms = this.full.map((memberId): EtcdAlarm => ({ memberId, kind: 'NOSPACE' }));
    return {
      alarms: isTold ? alarms : [],
      dbSizeBytes: this.fileOf(member).sizeBytes,
      dbSizeInUseBytes: isTold ? this.inUseBytes : 0,
    };
  }

  /** Answers what is wrong with it. */
  defragment(member: Member, others: Member[], isLeader: boolean): string[] {
    const { process, data, version } = member;
    data.sizeBytes = this.inUseBytes;
    process.hiddenTicks = Math.max(process.hiddenTicks, ticksToDefragment);
    const silent = others.filter((other) => other.process.hiddenTicks > 0).map((other) => other.process.name);
    return [
      ...(silent.length > 0 ? [`${process.name} defragments while ${silent} does not answer`] : []),
      ...(isLeader && others.length > 0 ? [`${process.name} defragments and leads`] : []),
      ...((this.full.length > 0 ? mostInUse(version) > 0 : mayDefragment(version))
        ? []
        : [`${process.name} defragments with ${version}`]),
    ];
  }

  /** As a member said that they are: answers how large its file is. */
  adopt({ alarms, database, isFragmented }: Status): number | undefined {
    this.full = alarms.flatMap(({ kind, memberId }) => (kind === 'NOSPACE' ? memberId : []));
    if (database) this.inUseBytes = database.inUseBytes;
    return database?.sizeBytes ?? (isFragmented ? 4 * fewBytes : undefined);
  }
}

type Status = Extract<MemberFact['status'], { ok: true }>['value'];
