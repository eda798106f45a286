import assert from 'node:assert/strict';
import { test } from 'node:test';
import { passwordLine } from '../members/auth/password.ts';
import { metricsUser } from '../members/monitoring/source.ts';
import { noZone } from '../members/nodes/zone.ts';
import { commandFolder, zoneName } from '../members/provision/pod.ts';
import { script } from '../members/scripts/load.ts';
import { votersLine } from '../members/scripts/voters.ts';
import * as app from './app/backup/restore.ts';
import { leaseSeconds } from './cassandra/backup/agent.ts';
import { leaveMark } from './cassandra/pod/cleanup-mark.ts';
import * as cassandra from './cassandra/pod/start.ts';
import * as kafka from './kafka/pod/start.ts';
import { quiesceSetting } from './mongodb/config.ts';
import * as mongodb from './mongodb/pod/start.ts';
import { defaults, fileLine } from './mysql/config.ts';
import * as mysql from './mysql/pod/start.ts';
import * as nats from './nats/rules.ts';
import { forAnyRole, ownRole, restoreRole } from './postgres/account.ts';
import { segmentBytes } from './postgres/backup/wal-files.ts';
import * as postgres from './postgres/pod/files.ts';
import { upgradeName } from './postgres/pod/major-upgrade.ts';
import { ownUser } from './redis/account.ts';
import { tlsPort } from './redis/ports.ts';
import { noPrimary } from './redis/primary/facts.ts';
import * as redis from './redis/rules.ts';
import * as zookeeper from './zookeeper/pod/start.ts';

const voters = `*'${votersLine}'*`;
const postgresRole = restoreRole("'$MEMBERS_PASSWORD'");

/** What each script spells out that TypeScript also has as a constant. */
const literals: Record<string, string[]> = {
  'app/pod/restore.sh': [`file=${app.restoredFolder}/`],
  'cassandra/pod/agent.py': [`> ${leaseSeconds}:`, `timeout = ${leaseSeconds}\n`],
  'cassandra/pod/start.sh': [
    `cd ${cassandra.dataFolder}\n`,
    `${cassandra.tlsFolder}/tls.key`,
    `certfile = ${cassandra.tlsFolder}/ca.crt`,
    `cat ${cassandra.commandFile} `,
    `$POD_IP/${cassandra.ports.client}"`,
    `"$6" ${cassandra.ports.snapshots} ${cassandra.tlsPair};`,
    `tell ${leaveMark} `,
  ],
  'kafka/pod/client.sh': [`localhost:${kafka.ports.client} `, ` ${kafka.dataFolder}/client.properties`],
  'kafka/pod/start.sh': [
    `cd ${kafka.dataFolder}\n`,
    `${kafka.tlsFolder}/tls.crt >${kafka.tlsPair}\n`,
    `zone=$(cat ${commandFolder}/${zoneName})`,
    `[ "$zone" != ${noZone} ]`,
    voters,
  ],
  'mongodb/pod/client.sh': [`${mongodb.tlsFolder}/ca.crt`],
  'mongodb/pod/start.sh': [
    `cd ${mongodb.dataFolder}\n`,
    `${mongodb.tlsFolder}/tls.`,
    `"${quiesceSetting}"`,
    voters,
  ],
  'mongodb/pod/restore.sh': [`cd ${mongodb.dataFolder}\n`, `data=${mongodb.restoredFolder}\n`],
  'mysql/pod/start.sh': [
    `cd ${mysql.dataFolder}\n`,
    `cat >${mysql.clientFile} `,
    `\nuser=${mysql.membersUser}\n`,
    `\nport=${mysql.clientPort}\n`,
    `local_address=$2:${mysql.clientPort}\n`,
    `admin_port=${mysql.adminPort}\n`,
    `${mysql.tlsFolder}/tls.crt`,
    `"${mysql.neededVersion}$newest"`,
    `s/^${fileLine}//p`,
    `[mysqld]\n${Object.entries(defaults)
      .map(([name, value]) => `loose_${name}=${value}\n`)
      .join('')}!include`,
  ],
  'mysql/pod/restore.sh': [
    `cd ${mysql.dataFolder}\n`,
    `<backup/${mysql.dumpName}\n`,
    `--datadir="$PWD/${mysql.restoredFolder}"`,
    `login=${mysql.membersUser}\n`,
  ],
  'mysql/pod/readiness.sh': [`--defaults-file=${mysql.clientFile} `, `TO ${mysql.membersUser}@`],
  'nats/pod/start.sh': [
    `--port ${nats.ports.client} --http_port ${nats.ports.monitor} `,
    `0.0.0.0:${nats.ports.cluster}"`,
    `@%s:${nats.ports.cluster}"`,
  ],
  'postgres/pod/start.sh': [
    postgres.programs,
    `cd ${postgres.dataFolder}\n`,
    `port = ${postgres.clientPort}\n`,
    `PGUSER=${ownRole} `,
    `"${forAnyRole}$MEMBERS_PASSWORD" >${postgres.passwordFile}\n`,
    `include '${postgres.settingsFile}'`,
    `${postgres.tlsFolder}/tls.crt`,
    `*'${postgres.formedLine}'*`,
    `*'${postgres.onlyTlsLine}'*) host=hostssl ;;`,
    // The rules of an upgrade target, and then the spec's, stand before the last line.
    `echo '${postgres.hbaRules('').replace(/\n.*\n$/, '')}'\n  if [ -e ${postgres.upgradeTargetFile} ] `,
    `then\n${postgres.targetRules.replace(/.+/g, "    echo '$&'")}\n  fi
  sed -n 's/^# hba //p' ${postgres.settingsFile}\n  echo '${postgres.hbaRules('').split('\n').at(-2)}'`,
    `host postgres ${metricsUser} `,
    `grep -qF '${postgres.onlyTlsLine}' ${postgres.settingsFile} || echo '${postgres.onlyTlsOptions}'`,
    `hba_file=${postgres.hbaFile} `,
    `[ -e ${postgres.resyncFile} ] || [ -e ${postgres.restartFile} ]`,
    `[ -e ${postgres.restoredFile} ]`,
    `'${postgres.passedOver}'`,
    postgresRole,
    postgres.migrationLine,
    `--slot=${upgradeName} `,
  ],
  'postgres/pod/restore.sh': [
    postgres.programs,
    `mv -T backup/${postgres.backupName.replace('.tar', '')} ${postgres.restoredFolder}\n`,
    `truncate -s ${segmentBytes} `,
  ],
  'postgres/pod/pre-stop.sh': [postgres.programs, `--username=${ownRole} `],
  'postgres/pod/readiness.sh': [postgres.programs, `as ${ownRole} `, postgresRole, `'${upgradeName}%'`],
  'redis/pod/client.sh': [`-p ${tlsPort} --tls --cacert ${redis.tlsFolder}/ca.crt`],
  'redis/pod/start.sh': [
    `*'${passwordLine}'*`,
    `-p ${tlsPort} --tls --cacert ${redis.tlsFolder}/ca.crt`,
    `'replicaof ${noPrimary.join(' ')}'`,
    `in default ${ownUser};`,
  ],
  'zookeeper/pod/start.sh': [
    `cd ${zookeeper.dataFolder}\n`,
    `${zookeeper.tlsFolder}/tls.crt >${zookeeper.tlsPair}\n`,
    `$host:${zookeeper.ports.peer}:${zookeeper.ports.election}"`,
    `$port_setting=${zookeeper.ports.client}\n`,
    `admin.serverPort=${zookeeper.ports.admin}\n`,
    voters,
  ],
};

for (const [path, wanted] of Object.entries(literals))
  test(`${path} agrees with the constants in TypeScript`, () => {
    const text = script(`libs/engines/${path}`);
    assert.deepEqual(
      wanted.filter((literal) => !text.includes(literal)),
      [],
    );
  });
