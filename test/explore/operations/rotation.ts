import { entriesOf } from '../checks/objects.ts';
import type { Binding } from '../clients/driver.ts';
import type { Run } from '../run/run.ts';
import { withLogin } from './logins.ts';
import type { Operation } from './operation.ts';

/** Three rolling restarts, and two grace periods for clients. */
const rotationMs = 30 * 60_000;

/** The accounts that have the members' password. */
const ownUsers: Record<string, string[]> = {
  postgres: ['quorate-admin', 'postgres'],
  mongodb: ['__system'],
  ...Object.fromEntries(
    ['mysql', 'cassandra', 'zookeeper', 'nats', 'etcd'].map((name) => [name, ['quorate']]),
  ),
};

/** The binding, with the login of each of these accounts. */
function ownLogins({ cluster, application: { binding } }: Run, password: string | undefined): Binding[] {
  if (password === undefined || !binding['password']) return [];
  const isMongodb = cluster.engine.name === 'mongodb';
  const at = isMongodb ? { ...binding, uri: `${binding['uri']}&authSource=local` } : binding;
  return (ownUsers[cluster.engine.name] ?? []).map((username) => withLogin(at, { username, password }));
}

async function working(run: Run, logins: Binding[]): Promise<string[]> {
  const names: string[] = [];
  for (const login of logins)
    if (await run.attempt(run.application.logIn(login))) names.push(String(login['username']));
  return names;
}

/** A rotation waits for a healthy cluster, and a fault of this round lasts until after this step. */
function begins({ round, size }: Run): boolean {
  if (round.steps > 1) return false;
  if (size === 1) round.mayStopWrites = true;
  round.callFor('restart');
  round.undisturbed = undefined;
  return true;
}

const hasCa = ({ cluster }: Run): boolean => cluster.secret(cluster.secretName('ca')) !== undefined;

export const rotation: Record<string, Operation> = {
  /** `name: now` adds `--now`. Afterwards, no password of before may work, and the binding must have another CA. */
  rotate: {
    async run(run, { name }) {
      const { cluster, application } = run;
      const { members, password } = entriesOf(cluster.secret(cluster.secretName('password')));
      if ((password === undefined && !hasCa(run)) || !begins(run)) return;
      const { 'ca.crt': oldCa = '', username } = application.binding;
      const before = await working(run, ownLogins(run, members));
      const line = `quorate rotate ${cluster.key} --yes${name === 'now' ? ' --now' : ''}`;
      const { isDone, output } = await run.command(line, { limitMs: rotationMs });
      if (!isDone) return;
      const result = output.trim().split('\n').at(-1) ?? '';
      const [replaced = '', left = ''] = result.split('NOT replaced');
      const hasNewPassword = password && replaced.includes('generated') && !left.includes('your Secret');
      const former = [
        ...ownLogins(run, replaced.includes("members' password") ? members : undefined),
        ...(hasNewPassword ? [withLogin(application.binding, { username: username ?? '', password })] : []),
      ];
      const valid = [
        ...(await working(run, former)).map((user) => `the password of ${user}`),
        ...(hasCa(run) && oldCa && application.binding['ca.crt']?.includes(oldCa) ? ['the CA'] : []),
      ];
      run.timeline.add(
        'result',
        `${result} Of Quorate's own logins, these worked before: ${before.join(', ') || 'none'}`,
      );
      if (valid.length > 0)
        run.report([{ rule: 'operation-fails', evidence: `still valid: ${valid.join(', ')}` }]);
    },
  },
  /** The step ends when the binding has only the new CA. */
  'rotate-ca': {
    async run(run) {
      const { cluster, application } = run;
      const before = application.binding['ca.crt'];
      if (!hasCa(run) || !before || !begins(run)) return;
      await cluster.annotate('quorate.io/rotate-ca', 'planned');
      const isReplaced = () => application.binding['ca.crt']?.includes(before) === false;
      if (!(await run.until(isReplaced, rotationMs)))
        run.report([{ rule: 'operation-fails', evidence: 'the binding still has the former CA' }]);
    },
  },
};
