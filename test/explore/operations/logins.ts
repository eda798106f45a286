import { some } from '../checks/finding.ts';
import { entriesOf } from '../checks/objects.ts';
import type { Binding } from '../clients/driver.ts';
import type { Operation } from './operation.ts';

/** The logins beside that of the binding Secret. A restore must give back each, with its password. */

export function withLogin(binding: Binding, { username = '', password = '' }: Binding): Binding {
  const login = `${encodeURIComponent(username)}:${encodeURIComponent(password)}@`;
  const uri = binding['uri']?.replace(/(?<=:\/\/)[^@]*@/, () => login);
  return { ...binding, username, password, ...(uri && { uri }) };
}

export const logins: Record<string, Operation> = {
  /** One in `spec.users`, and those that a DBA makes by hand. */
  'add-logins': {
    async run(run) {
      const { cluster, application, spec } = run;
      const { name, schema } = cluster.engine;
      run.logins = (await run.attempt(application.addLogins(cluster.member()))) ?? [];
      if (!schema.properties?.['users'] || !('password' in application.binding)) return;
      const user = { name: 'reports', secret: 'other-password', ...(name === 'redis' && { access: 'read' }) };
      await spec.keep({ users: [user] });
      run.fresh = undefined;
      const bound = () => entriesOf(cluster.secret(`${cluster.name}-reports-binding`));
      const logsIn = async () => 'password' in bound() && application.logIn(bound());
      if (await run.until(logsIn, 70_000)) run.logins.push({ ...bound() });
      else run.report([{ rule: 'spec-applied-untrue', evidence: 'the new user does not log in' }]);
    },
  },
  'check-logins': {
    isCheck: true,
    async run(run) {
      const { application } = run;
      const refused: string[] = [];
      for (const login of run.logins) {
        const { database = application.binding['database'], uri = application.binding['uri'] } = login;
        const binding = {
          ...application.binding,
          ...(database !== undefined && { database }),
          ...(uri && { uri }),
        };
        if (!(await run.until(() => application.logIn(withLogin(binding, login)), 30_000)))
          refused.push(String(login['username']));
      }
      run.timeline.add('result', `${run.logins.length - refused.length} of ${run.logins.length} logins work`);
      if (refused.length > 0)
        run.report([{ rule: 'restore-differs', evidence: `locked out: ${some(refused)}` }]);
    },
  },
};
