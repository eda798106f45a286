import type { Answer } from '../../reconciler/contract.ts';

/** What a server of ZooKeeper says, as a fact. What changes while nothing happens is left out. Pure. */

/** A server without a majority says nothing of itself: that is an error, `ZOOKEEPER_LEADERLESS`. */
export type ZookeeperSaid = Answer<ServerFact>;

export interface ServerFact {
  version: string;
  /** A `follower` may also be a server that has no vote yet, or none any more. */
  role: string;
  /** The members that vote, by the latest configuration that was confirmed. */
  voters: string[];
  /** The number of that configuration, as 16 hexadecimal digits, so that texts can be compared. */
  configuration: string;
}

/** Of its answers to the commands `srvr` and `conf`; `undefined` where it does not serve. */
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
