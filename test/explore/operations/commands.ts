import type { Disruption } from '../checks/disruptions.ts';
import { commandLines, mayRefuse } from '../draw/commands.ts';
import { unreadyFile } from '../draw/values.ts';
import type { Run } from '../run/run.ts';
import type { Step } from '../step.ts';
import type { Operation } from './operation.ts';

/** Quorate may put these back, or report them. */
const lockingOut = ['change-password', 'read-only'];

/** These take a member out of service. */
const faulting = ['stop-replication', 'lock-replica', 'exhaust-heap'];

/** What each command is a reason for. A former primary may restart to follow the new one. */
const disruptionOf: Record<string, Disruption> = {
  ...{ switchover: 'restart', restart: 'restart', stop: 'restart' },
  ...{ replace: 'replacement', restore: 'replacement' },
};

function filledIn({ cluster }: Run, { command = '', member }: Step): string {
  const { plural, group } = cluster.engine.type;
  return command
    .replace('KEY', cluster.key)
    .replace('RESOURCE', `${plural}.${group}/${cluster.name}`)
    .replace('SELECTOR', `quorate.io/engine=${cluster.engine.name},quorate.io/cluster=${cluster.name}`)
    .replace('MEMBER', cluster.member(member)?.metadata.name ?? 'none');
}

export const commands: Record<string, Operation> = {
  quorate: {
    requires: 'command',
    async run(run, step) {
      const { cluster, round } = run;
      const { command = '', seconds = 120 } = step;
      const [verb = ''] = command.split(' ');
      if (!commandLines.reading.includes(command)) round.undisturbed = undefined;
      if (verb === 'stop') round.mayStopWrites = true;
      if (disruptionOf[verb]) round.callFor(disruptionOf[verb]);
      const input = verb === 'plan' ? cluster.manifest(run.spec.current()) : undefined;
      const options = { input, limitMs: seconds * 1000, mayRefuse: mayRefuse(command) };
      await run.command(`quorate ${filledIn(run, step)}`, options);
      if (verb === 'stop') round.stopWrites();
    },
  },
  /** By the annotation, so that no CLI takes CPU from it. */
  switchover: {
    async run(run, { member }) {
      const [{ cluster, round }, key] = [run, 'quorate.io/switchover-to'];
      round.undisturbed = undefined;
      round.callFor('restart');
      await cluster.annotate(key, cluster.member(member)?.metadata.name ?? 'none');
      const result = async () => {
        const { annotations = {} } =
          (await cluster.kube.get(cluster.engine.type, cluster.namespace, cluster.name))?.metadata ?? {};
        return !annotations[key] && annotations['quorate.io/switchover-result'];
      };
      const ended = String(await run.until(result, 60_000));
      if (!/^\w*done/i.test(ended))
        run.report([{ rule: 'operation-fails', evidence: `the switchover: ${ended}` }]);
    },
  },
  /** Repeats a line of `kubectl` or `quorate` until it succeeds, and its output `matches`. */
  expect: {
    requires: 'command',
    isCheck: true,
    async run(run, step) {
      const { command, matches = '', seconds = 60 } = step;
      let last = '';
      const isMet = async () => {
        const { isDone, output } = await run.command(filledIn(run, step), { mayRefuse: true });
        last = output;
        return isDone && RegExp(matches, 's').test(output);
      };
      if (await run.until(isMet, seconds * 1000, 3000)) return;
      run.report([
        { rule: 'operation-fails', evidence: `${command} does not print /${matches}/: ${last.slice(-600)}` },
      ]);
    },
  },
  /** What a DBA does with the database's own client. */
  'by-hand': {
    requires: 'name',
    async run(run, { name = '', member }) {
      const pod = run.cluster.member(member);
      if (!pod) return;
      if (lockingOut.includes(name)) run.round.stopWrites();
      if (faulting.includes(name)) run.round.addFaults(1, [pod.metadata.name]);
      if (name === 'step-down') {
        run.round.callFor('failover');
        run.round.undisturbed = undefined;
      }
      if (name === 'kill-connections') run.round.isObstructed = true;
      if (name === 'lock-replica')
        run.round.remedies.unshift(() => run.attempt(run.application.byHand('kill-connections', pod)));
      if (name === 'read-only')
        run.round.remedies.unshift(() =>
          run.attempt(run.until(() => run.application.byHand('allow-writes', pod).then(() => true), 15_000)),
        );
      await run.attempt(run.application.byHand(name, pod));
    },
  },
  /** Every sidecar turns unready, as when the service that it ships logs to is down. */
  'fail-sidecars': {
    async run(run) {
      const { members, place } = run.cluster;
      const inAll = (...command: string[]) =>
        Promise.all(
          members.map(({ metadata }) =>
            run.attempt(place.kubectl.run('exec', metadata.name, '-c', 'sidecar', '--', ...command)),
          ),
        );
      run.round.remedies.push(() => inAll('rm', '-f', unreadyFile));
      run.round.isObstructed = true;
      await inAll('touch', unreadyFile);
      await run.sleep(15_000);
    },
  },
};
