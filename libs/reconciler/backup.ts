import type { Readable } from 'node:stream';

/**
 * How the data of a database is copied, and how a member begins with such a copy. All of it runs in pods of Quorate's own
 * image, which reach the members and know nothing of Kubernetes.
 */
export interface Copying {
  /** A program that it runs, of the database's own image: the pod that copies is brought it, see program.ts there. */
  program?: string;
  /** The same if the spec of the cluster names it, with variables for the container that copies. These hold no secret values. */
  programOf?(spec: unknown): { name: string; variables: object[] } | undefined;
  /**
   * Each member has data of its own, under a number that stays. So a copy has one file for each, in their order. A cluster cannot begin
   * anew beside what it had, as its new claims would have the names of the old ones.
   */
  isEachAlone?: true;
  /** What in a spec makes the smallest cluster that can have all of a copy: mostly one of one member. */
  smallest: object;
  /** A restore makes the data of the backup's files, so the volume needs room for both. */
  isUnpacked?: true;
  /** What a restore into a cluster of this spec cannot keep. */
  warning?(spec: object): string | undefined;
  /**
   * Opens a copy of all that clients were promised when it began. `hosts` are members that serve: the engine takes one
   * that others can spare. Rejects where none answers.
   */
  copy(hosts: string[], access: Access): Promise<Copy>;
  /**
   * Opens a copy of what this member has, also where it does not reach the others any more. If absent, one member's data is of
   * no use without that of others.
   */
  copyOf?(host: string, access: Access): Promise<Copy>;
  /** Whether a member has begun with its data already, so that no copy need be fetched. If absent, one is whenever it starts. */
  hasBegun?(folder: string): boolean;
  /** Takes away what is left of an attempt to do that which was cut off: the first thing before the next. */
  beginAgain?(folder: string): Promise<void>;
  /**
   * Makes a data folder of the files of a copy, which are in `backup` below that folder: the last thing before the member
   * starts. It may have been done before, and the member may have run since: then its data stays as it is.
   */
  settle?(folder: string): Promise<void>;
  /**
   * In place of that, where no member can begin with files: brings a copy into a new cluster, by these members that serve. It may have
   * been begun before, and begins anew then.
   */
  fill?(hosts: string[], parts: KeptPart[], access: Access): Promise<void>;
  /** Where a database keeps a log of what is written, by which a copy can be brought to any later moment. */
  log?: WrittenLog;
  /** Where a copy is one file that other tools write and read, too: its name, and how they tell that it is whole. */
  file?: { name: string; check(): WholeCheck };
  /** Where some databases of a cluster can be copied by themselves, as that file, and come into a cluster that runs. */
  databases?: {
    copy(hosts: string[], names: string[], access: Access): Promise<Copy>;
    /** `host` leads to the member where clients write. It may be done again where it broke off. */
    load(host: string, file: Readable, access: Access): Promise<void>;
  };
}

export interface WrittenLog {
  /**
   * All that is written behind `last`, or from now on, for as long as the server there goes on. Then it is followed again. Rejects
   * with LOG_INTERRUPTED where nobody has any more what comes next.
   */
  follow(host: string, last: LogPlace | undefined, access: Access): AsyncIterable<LogBlock>;
  /** Takes away what was written after this moment, from the files in this folder. If absent, the database stops there by itself. */
  endAt?(folder: string, atMs: number): Promise<void>;
}

/** A place in a log that consists of files. */
export interface LogPlace {
  file: string;
  /** In bytes. */
  offset: number;
}

/** What stands at that place. */
export interface LogBlock extends LogPlace {
  data: Buffer;
  /** With this block, all has come that was confirmed to clients by then, in milliseconds since 1970; and a bit more. */
  untilMs?: number;
}

/** Is told of a file block by block, and then tells whether it is as it was written. */
export interface WholeCheck {
  update(block: Buffer): void | Promise<void>;
  isWhole(): boolean | Promise<boolean>;
}

export interface Access {
  /** That of the cluster, where it has one. */
  password?: string | undefined;
  /** With what to come to members that speak TLS, in PEM. */
  tls?: { authority: string; certificate: string; key: string } | undefined;
  signal: AbortSignal;
}

export interface Copy {
  /** The version of the database that it was made with. */
  version: string;
  /** The member that it is from, for people. */
  from: string;
  /** How often the database had changed by then, at least, where it counts that. */
  revision?: string;
  /** The file of its log that was written to when the copy began, where it keeps one. */
  logFile?: string;
  parts: CopyPart[];
  /**
   * What a member has at least that begins with this copy. It is asked for once all parts were read, and must be cheap also where there
   * is a lot of data. A drill copies the restored member in the same way, and compares.
   */
  counts?(): Promise<Counts>;
}

/** How many there are, by the database's own word for many of them, e.g. `{ keys: 12 }`. */
export type Counts = Record<string, number>;

/** A file of a copy that is in its store. */
export interface KeptPart {
  name: string;
  /** Gives its content to `use`. Rejects where that does; or in the end, if it is not as it was kept. */
  read(use: (content: Readable) => Promise<void>): Promise<void>;
}

/** A file of a copy. */
export interface CopyPart {
  name: string;
  /** How large it will be at most, as far as that is known, in bytes. */
  expectedBytes?: number;
  /** There may be nothing in it, as of an empty table. Of others that means that the member has failed. */
  mayBeEmpty?: true;
  /** Its content. The stream fails where it is not whole. */
  open(): Readable;
}
