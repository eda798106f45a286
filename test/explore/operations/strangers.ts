import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { buffer } from 'node:stream/consumers';
import { resourceTypes } from '../../../libs/kube/object.ts';
import { execute, launcherInPod } from '../../kubernetes/nodes.ts';
import { installFromDebian } from '../../support/install.ts';
import { nodeOf, type Seen } from '../checks/objects.ts';
import type { Binding } from '../clients/driver.ts';
import { findApplicationPod } from '../run/application-pods.ts';
import type { Run } from '../run/run.ts';
import type { Operation } from './operation.ts';

/** Check 6 of G21: what a pod of another namespace can do, and what somebody who sees the traffic can read. */

async function launcherOf(member: Seen): Promise<string[]> {
  const launcher = await launcherInPod(nodeOf(member), member.metadata.name, Object(member.status).podIP);
  if (!launcher) throw new Error(`${member.metadata.name} does not run`);
  return launcher;
}

const within = ([program = '', ...args]: string[], ...command: string[]): Promise<string> =>
  execute(program, ...args, ...command);

async function listeningPorts(member: Seen): Promise<number[]> {
  const sockets = await within(
    await launcherOf(member),
    'ss',
    '--listening',
    '--tcp',
    '--numeric',
    '--no-header',
  );
  return [...new Set([...sockets.matchAll(/:(\d+)\s/g)].map(([, port]) => Number(port)))];
}

/** All that the Secret tells but the password. The CA and the user's name are no secrets: it tries with and without them. */
function anonymous({ username, password: _password, uri = '', ...rest }: Binding): Binding[] {
  const open: Binding = { ...rest, uri: uri.replace(/\/\/[^/]*@/, '//') };
  const { 'ca.crt': _authority, ...plain } = open;
  const named = username
    ? [{ ...open, username, password: 'guess', uri: uri.replace(/:[^/:]*@/, ':guess@') }]
    : [];
  return [
    open,
    ...named,
    { ...plain, uri: uri.replace(/\/\/[^/]*@/, '//').replace(/[?&](tls|ssl)[^&]*/, '') },
  ];
}

async function probe(run: Run): Promise<unknown> {
  const { cluster, application, timeline } = run;
  const stranger = await run.until(() => findApplicationPod(cluster), 60_000);
  if (!stranger) return run.giveUp('no pod of another namespace runs');
  const services = await cluster.list(resourceTypes.service);
  const { spec } = services.find(({ metadata }) => metadata.name === `${cluster.name}-client`) ?? {};
  const forClients: number[] = Object(spec).ports.map(({ port }: { port: number }) => port);
  const gains: string[] = [];
  for (const member of cluster.members) {
    const inner = (await listeningPorts(member)).filter((port) => !forClients.includes(port));
    const connect = (port: number) =>
      within(
        stranger.launcher,
        'timeout',
        '2',
        'bash',
        '-c',
        `</dev/tcp/${Object(member.status).podIP}/${port}`,
      ).then(
        () => gains.push(`reaches port ${port} of ${member.metadata.name}`),
        () => undefined,
      );
    await Promise.all(inner.map(connect));
    timeline.add('result', `${member.metadata.name}: tried the inner ports ${inner.join(', ') || '(none)'}`);
  }
  for (const binding of anonymous(application.binding))
    for (const { action, error } of await application.tryFrom(stranger.launcher, binding)) {
      if (error === undefined) gains.push(`${action} without a login`);
      else timeline.add('result', `the stranger ${action}: ${error}`);
    }
  return (
    gains.length > 0 &&
    run.report([{ rule: 'stranger-admitted', evidence: `a stranger ${gains.join('; ')}` }])
  );
}

/** Captures on the members' interfaces until the function that it returns is called. */
async function capture(member: Seen, filter: string[]): Promise<() => Promise<Buffer>> {
  const [program = '', ...args] = await launcherOf(member);
  // It ends with its input, because a signal would reach only the launcher.
  const script = 'tcpdump -i eth0 --immediate-mode -U -w - "$@" & read -r _; sleep 1; kill $!; wait';
  const child = spawn(program, [...args, 'bash', '-c', script, 'capture', ...filter]);
  const packets = buffer(child.stdout);
  await once(child.stderr, 'data');
  return () => {
    child.stdin.end();
    return packets;
  };
}

async function listen(run: Run): Promise<void> {
  const { cluster, application, timeline } = run;
  await installFromDebian('tcpdump', 'tcpdump');
  // The manifests of the CoreOS operator serve their clients without TLS.
  const isPlain = cluster.engine.name === 'etcd' && !application.binding['ca.crt'];
  const filter = isPlain ? ['not', 'port', application.binding['port'] ?? ''] : [];
  const captures = await Promise.all(cluster.members.map((member) => capture(member, filter)));
  const planted = `planted-${randomBytes(12).toString('hex')}`;
  const entries = Object.fromEntries(
    Array.from({ length: 12 }, (_, index) => [`load-${planted}-${index}`, planted]),
  );
  const isWritten = await run.attempt(application.insert(entries).then(() => application.readAll()));
  const packets = Buffer.concat(await Promise.all(captures.map((stop) => stop())));
  timeline.add('result', `captured ${packets.length} bytes`);
  // Each capture has a header of 24 bytes.
  if (!isWritten || packets.length <= 24 * captures.length) throw new Error('the capture has seen no write');
  const { password } = application.binding;
  const shown = [
    ...(packets.includes(planted) ? ['a value'] : []),
    ...(password && packets.includes(password) ? ['the password'] : []),
  ];
  if (shown.length > 0)
    run.report([{ rule: 'traffic-readable', evidence: `a capture holds ${shown.join(' and ')}` }]);
}

export const strangers: Record<string, Operation> = {
  'probe-as-stranger': { reach: 'pod', isCheck: true, run: probe },
  'capture-traffic': { reach: 'pod', isCheck: true, run: listen },
};
