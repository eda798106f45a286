import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mysqlSpec } from '../resource.ts';
import { isCopied, singleGrants } from './accounts.ts';
import { missingPrivileges, variableProblems, versionProblem } from './check.ts';
import { settingsOf } from './settings.ts';

test('the source is neither newer than the cluster, nor more than one LTS series older', () => {
  for (const version of ['8.0.36-28', '8.4.9-log']) assert.equal(versionProblem(version, '8.4.2'), undefined);
  assert.match(versionProblem('5.7.44-log', '8.4.2') ?? '', /upgrade it to 8.0.17/);
  assert.match(versionProblem('9.1.0', '8.4.2') ?? '', /spec.version to 9.1 or later/);
  assert.match(versionProblem('8.0.36', '9.6.0') ?? '', /spec.version to 8.4.x/);
  assert.match(versionProblem('11.4.2-MariaDB', '8.4.2') ?? '', /MariaDB/);
});

test('each setting that prevents replication is named', () => {
  const problems = (source: object, lines: string[] = [], isStandby = false): string => {
    const config = { name: 'settings', lines };
    const variables = { log_bin: 'ON', gtid_mode: 'ON', binlog_format: 'ROW', server_id: '1', ...source };
    return variableProblems(variables, settingsOf({ ...mysqlSpec.parse({}), config }), isStandby).join('; ');
  };
  assert.equal(problems({}), '');
  assert.match(problems({ gtid_mode: 'OFF_PERMISSIVE', binlog_format: 'MIXED' }), /gtid_mode .* ON.* to ROW/);
  assert.match(problems({ server_id: '1002' }), /spec.baseServerId to 2000/);
  assert.match(problems({ server_id: '990' }, [], true), /spec.baseServerId.*no cluster of Quorate/);
  assert.match(problems({ group_replication_group_name: 'a' }, [], true), /spec.multiMaster/);
  const odd = { lower_case_table_names: '1', partial_revokes: 'ON' };
  assert.match(problems(odd), /lower_case_table_names.*partial_revokes/);
  assert.equal(problems(odd, ['lower_case_table_names=1', 'partial_revokes=ON']), '');
});

test('only global privileges count', () => {
  const grants = [
    'GRANT SELECT, RELOAD, PROCESS, REPLICATION SLAVE, REPLICATION CLIENT, SHOW VIEW ON *.* TO `mover`@`%`',
    'GRANT EVENT, TRIGGER ON `a ON *.* TO b`.* TO `mover`@`%`',
  ];
  assert.deepEqual(missingPrivileges(grants, false), ['TRIGGER', 'EVENT']);
  assert.deepEqual(missingPrivileges(grants, true), ['TRIGGER', 'EVENT', 'SUPER']);
});

test("no account that could hide one of Quorate's is migrated", () => {
  const copied = (isStandby: boolean): string[] =>
    ['root@%', 'root@localhost', 'quorate@%', '@localhost', 'mysql.sys@localhost', 'rooter@%'].filter(
      (name) => {
        const [user = '', host = ''] = name.split('@');
        return isCopied({ user, host }, isStandby);
      },
    );
  assert.deepEqual(copied(false), ['rooter@%']);
  assert.deepEqual(copied(true), ['root@localhost', '@localhost', 'rooter@%']);
});

test('a global grant splits into its privileges, and keeps its grant option', () => {
  assert.deepEqual(singleGrants('GRANT SET_USER_ID,XA_RECOVER_ADMIN ON *.* TO `a`@`%` WITH GRANT OPTION'), [
    'GRANT SET_USER_ID ON *.* TO `a`@`%` WITH GRANT OPTION',
    'GRANT XA_RECOVER_ADMIN ON *.* TO `a`@`%` WITH GRANT OPTION',
  ]);
  assert.deepEqual(singleGrants('GRANT SELECT (`a`, `b``) ON `), SHOW VIEW ON `app`.`t` TO `a`@`%`'), [
    'GRANT SELECT (`a`) ON `app`.`t` TO `a`@`%`',
    'GRANT SELECT (`b``) ON `) ON `app`.`t` TO `a`@`%`',
    'GRANT SHOW VIEW ON `app`.`t` TO `a`@`%`',
  ]);
  assert.deepEqual(singleGrants('GRANT `role`@`%` TO `a`@`%`'), []);
});

test('a source needs a single primary, and a standby a known root password', () => {
  const paths = (spec: object) => mysqlSpec.safeParse(spec).error?.issues.map(({ path }) => path.join('.'));
  assert.deepEqual(paths({ multiMaster: true, source: { host: 'old' } }), ['source']);
  assert.deepEqual(paths({ source: { host: 'old', standby: true } }), ['rootPasswordSecret']);
});
