import { commandLines } from '../draw/commands.ts';
import { unreadyFile } from '../draw/values.ts';
import type { Operation } from './operation.ts';

/** Quorate may put these back, or report them. */
const lockingOut = ['change-password', 'read-only'];

export const commands: Record<string, Operation> = {
  /** A command may refuse. */
  quorate: {
    requires: 'command',
    async run(run, { command = '', member }) {
      const { cluster, round } = run;
      if (!commandLines.reading.includes(command)) round.undisturbed = undefined;
      if (command.startsWith('stop ')) round.mayStopWrites = true;
      const line = command
        .replace('KEY', cluster.key)
        .replace('MEMBER', cluster.member(member)?.metadata.name ?? 'none');
      const input = command.startsWith('plan ') ? cluster.manifest(run.spec.current()) : undefined;
      await run.command(`quorate ${line}`, { input });
    },
  },
  /** What a DBA does with the database's own client. */
  'by-hand': {
    requires: 'name',
    async run(run, { name = '', member }) {
      const pod = run.cluster.member(member);
      if (!pod) return;
      if (lockingOut.includes(name)) run.round.mayStopWrites = true;
      run.round.addFaults(['stop-replication', 'lock-replica'].includes(name) ? 1 : 0);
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
      await inAll('touch', unreadyFile);
      await run.sleep(15_000);
    },
  },
};
