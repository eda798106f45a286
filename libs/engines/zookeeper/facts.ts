import type { Answer } from '../../sdk/plan.ts';

/** Facts reported by a ZooKeeper server. Values that change in a steady state are omitted. */

/** A server without a quorum yields the error `ZOOKEEPER_LEADERLESS`. */
export type ZookeeperMemberStatus = Answer<ServerFact>;

export interface ServerFact {
  version: string;
  /** A `follower` may be a non-voter. */
  role: string;
  /** From the last committed configuration. */
  voters: string[];
  /** The config version, padded to 16 hex digits so that it sorts as a string. */
  configuration: string;
}

/** Parses the output of `srvr` and `conf`. Returns `undefined` if the server is not serving. */
export function readServer(srvr: string, conf: string): ServerFact | undefined {
  const version = /^Zookeeper version: (\d+(?:\.\d+)*)/m.exec(srvr)?.[1];
  const role = /^Mode: (\w+)/m.exec(srvr)?.[1];
  const configuration = /^version=([0-9a-f]+)/m.exec(conf)?.[1];
  if (version === undefined || role === undefined || configuration === undefined) return undefined;
  const voters = [...conf.matchAll(/^server\.\d+=([^.:]+)[^:]*:\d+:\d+:participant/gm)].map(
    ([, name = '']) => name,
  );
  return { version, role, voters: voters.sort(), configuration: configuration.padStart(16, '0') };
}
