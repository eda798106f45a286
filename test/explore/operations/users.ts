import { userBindingName } from '../../../libs/members/auth/user-bindings.ts';
import { entriesOf } from '../checks/objects.ts';
import { broughtUsers } from '../draw/values.ts';
import type { Operation } from './operation.ts';

/** Adds a user, whose password a DBA then changes. The user's binding Secret must log in again. */
export const changeUserPassword: Operation = {
  async run(run) {
    const { cluster, application } = run;
    const user = {
      name: 'reports',
      secret: 'other-password',
      ...(cluster.engine.name === 'redis' && { access: 'read' }),
    };
    await run.spec.add({ users: [user] }, false);
    const binding = () => entriesOf(cluster.secret(`${cluster.name}-reports-binding`));
    const logsIn = async (): Promise<boolean> => 'password' in binding() && application.logIn(binding());
    const pod = (await run.until(logsIn, 70_000)) && cluster.member();
    if (!pod) return run.report([{ rule: 'spec-applied-untrue', evidence: 'the new user does not log in' }]);
    // Cassandra refuses two changes within 5 s, and caches a password for 2 s.
    await run.sleep(6000);
    await application.byHand('change-user-password', pod);
    await run.sleep(3000);
    run.timeline.add('result', `the user is ${(await run.attempt(logsIn())) ? 'not ' : ''}locked out`);
    if (!(await run.until(logsIn, 70_000)))
      run.report([{ rule: 'spec-applied-untrue', evidence: "the user's binding Secret does not log in" }]);
  },
};

/** Declares users without a Secret, and rotates their passwords. Each binding must log in, and the earlier one must not. */
export const declareLogins: Operation = {
  async run(run) {
    const { cluster, application } = run;
    const users = broughtUsers(cluster.engine.name);
    const names = users.filter(({ noLogin }) => !noLogin).map(({ name }) => String(name));
    const bindingOf = (name: string) => entriesOf(cluster.secret(userBindingName(cluster.name, name)));
    const fail = (evidence: string) => run.report([{ rule: 'spec-applied-untrue', evidence }]);
    const earlier = new Map<string, Record<string, string>>();
    for (const rotation of ['first', 'second']) {
      await run.spec.add({ users: users.map((user) => ({ ...user, rotation })) }, false);
      for (const name of names) {
        const before = earlier.get(name);
        const isNew = () => ![undefined, before?.['password']].includes(bindingOf(name)['password']);
        if (!(await run.until(async () => isNew() && application.logIn(bindingOf(name)), 70_000)))
          return fail(`${name} does not log in with its ${rotation} generated password`);
        const isRefused = async () => !before || !(await run.attempt(application.logIn(before)));
        if (!(await run.until(isRefused, 30_000)))
          return fail(`${name} still logs in with its previous password`);
        earlier.set(name, bindingOf(name));
      }
    }
    run.timeline.add('result', `${names.join(', ')}: only the rotated password logs in`);
  },
};
