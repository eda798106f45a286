import { clusterFact } from '../../../libs/controllers/backup/observe.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { resourceTypes } from '../../../libs/kube/object.ts';
import { ownLoginIn, passwordSecretName } from '../../../libs/members/auth/password.ts';
import { statusOf } from '../../../libs/members/backup/job-pod.ts';
import { entriesOf } from '../../../libs/members/objects/secret.ts';
import { certificatesIn } from '../../../libs/members/tls/files.ts';
import type { BackupAccess } from '../../../libs/reconciler/backup.ts';
import { existing, listMembers, type NamedCluster } from './cluster.ts';
import { openTunnel } from './tunnel.ts';

/** The ready members of a cluster, with the login that its backups use. */
export interface Members {
  name: string;
  hosts: string[];
  unready: string[];
  access: BackupAccess;
}

/** A port is forwarded when it is first used, and until the signal. */
export async function reachMembers(cluster: NamedCluster, signal: AbortSignal): Promise<Members> {
  const { kube, key, engine } = cluster;
  const { namespace, name } = key;
  const context = { kube, key, signal, resource: existing(cluster) };
  const { hosts = [], tls } =
    (await clusterFact(engine, { cluster: { kind: engine.resource.kind, name } }, context)) ?? {};
  if (hosts.length === 0) throw new QuorateError('MEMBER_NOT_FOUND', `${name} has no ready member`);
  const read = async (secret: string) => entriesOf(await kube.get(resourceTypes.secret, namespace, secret));
  const [passwords, files] = [await read(passwordSecretName(name)), tls ? await read(tls.secret) : {}];
  const ips = new Map((await listMembers(cluster)).map((pod) => [pod.metadata.name, statusOf(pod).podIP]));
  const tunnels = new Map<string, Promise<number>>();
  async function route(host: string, port: number): Promise<{ host: string; port: number }> {
    const pod = { namespace, name: host.split('.')[0] ?? host };
    // The sandbox's pods are on this machine.
    const ip = ips.get(pod.name);
    if (ip?.startsWith('127.')) return { host: ip, port };
    const local = tunnels.get(`${pod.name}:${port}`) ?? openTunnel(pod, port, signal);
    tunnels.set(`${pod.name}:${port}`, local);
    return { host: '127.0.0.1', port: await local };
  }
  return {
    ...{ name: `${namespace}/${name}`, hosts },
    unready: [...ips.keys()].filter((member) => !hosts.some((host) => host.startsWith(`${member}.`))),
    access: {
      ...ownLoginIn(passwords),
      tls: tls && certificatesIn(files, tls),
      route,
      signal,
    },
  };
}
