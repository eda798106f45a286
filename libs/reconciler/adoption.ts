import type { KubeObject } from '../kube/object.ts';
import type { SourceLink, SourceServer } from './source.ts';

/** What `spec.source.adopt` and `quorate adopt` need of a database, beyond its `SourceDriver`. */
export interface AdoptionDriver {
  /** Matches the last part of an image's repository. */
  images: RegExp;
  port: number;
  /**
   * Another server that clients use may run in each pod of the source, on this port. The members' companion takes its place. `open`
   * takes back what the fence did to one of them, for a caller that cannot give the fence a route to all.
   */
  companion?: { port: number; open(server: SourceServer): Promise<void> };
  /** The administrator's possible logins, the likeliest first. Variables apply only at the first start, so each is tried. */
  logins(container: SourceContainer): Promise<Login[]>;
  /** Runs in the CLI, and changes nothing. Resolves with `undefined` if the server refuses the login. */
  survey(asked: Surveying): Promise<Survey | undefined>;
  /** As `Rules.source.settings`, so that the CLI can run the session's check. */
  settings?(spec: never): Record<string, unknown>;
  /** Sends no request. The signal closes its connections. */
  fence(link: Pick<SourceLink, 'server' | 'companion' | 'signal'>): Fence;
  /**
   * Why another pod of the source's workloads may have data that the source lacks, e.g. "it takes writes". It changes nothing.
   * Without it, a source must be a single pod.
   */
  whyNoReplica?(servers: {
    source: SourceServer;
    other: SourceServer;
    signal: AbortSignal;
  }): Promise<string | undefined>;
  /** Makes the source fit for replication, after a check without problems. It is called again and again. */
  prepare?(link: SourceLink): Promise<Restart | undefined>;
  /** Whether the server would refuse a retry in the same way. Such an error ends the clients' pause at once. */
  isPermanent?(error: unknown): boolean;
}

/** A restart that the source needs. */
export interface Restart {
  /** The mount point of the source's data, which must be a PVC's. */
  mount: string;
  /** Differs after each start of the server. */
  run: string;
  /**
   * Shuts that run down, so that the kubelet restarts its container. The pod keeps its address: a client that connects to a
   * deleted pod would wait for minutes.
   */
  begin(): Promise<void>;
}

/**
 * Stops the clients of a source. Its state is in the database, so that any process can lift it. It must not fail the
 * server's liveness probe, nor reach the copy or the comparison.
 */
export interface Fence {
  /**
   * Resolves once no client's write can be acknowledged, and the clients' sessions are ended. Quorate's own go on. It is
   * called several times a second, because the source may restart and clients may return.
   */
  close(): Promise<void>;
  /** Takes back exactly what `close` did. It does nothing to a source that is not fenced. */
  open(): Promise<void>;
}

/** Text from a pod's spec, and the Secret that holds it, if one does. */
export interface Given {
  text: string;
  secret?: { name: string; key: string } | undefined;
}

export interface Login {
  username?: string | undefined;
  password?: Given | undefined;
}

/** The database's container in the source's pod. */
export interface SourceContainer {
  image: string;
  /** Its command and arguments, with `$(NAME)` expanded. */
  words: string[];
  /** The variable NAME, or the mounted file that NAME_FILE names. */
  variable(name: string): Promise<Given | undefined>;
  /** A file that is mounted from a Secret or a ConfigMap. */
  file(path: string): Promise<Given | undefined>;
}

export interface Surveying {
  /** Through a tunnel, with the login. */
  server: SourceServer;
  login: Login;
  container: SourceContainer;
  /** Set if a container of the pod has the port of `AdoptionDriver.companion`. */
  companion?: { logins: Login[]; serverFor(login: Login): SourceServer } | undefined;
  /** Of the new cluster. */
  name: string;
  /** The user agrees to one restart of the source. */
  mayRestart: boolean;
  /** The user asks for a dump, even where replication is possible. */
  wantsDump: boolean;
  /** Where a manifest can refer to a password. The CLI makes a Secret for one that is in none. */
  secretOf(password: Given): { name: string; key: string };
  signal: AbortSignal;
}

export interface Survey {
  /** The product and its version, for people. */
  server: string;
  dataBytes: number;
  /** The login that `Surveying.companion` has accepted. */
  companionLogin?: Login | undefined;
  /** Why it takes a dump, and what would avoid that. Absent for an online move. */
  whyDump?: string | undefined;
  /** An online move restarts the source once. */
  restarts?: true | undefined;
  /** The cluster's spec with `version`, and volumes of this size. The CLI adds to `source`, and sets `tls.names`. */
  spec(size: string): Record<string, unknown>;
  /** Other objects of the manifest, such as a ConfigMap with settings. */
  objects?: KubeObject[];
  /** What Quorate changes in the source before the pause. */
  changes?: string[];
  /** What the cluster gets of the server. */
  carried?: string[];
  /** What is lost or behaves otherwise, beyond what the session's check names. */
  lost?: string[];
  /** Why it cannot be adopted, each with its remedy. The session's check is then not run. */
  problems?: string[];
}
