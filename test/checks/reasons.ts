import { spawnSync } from 'node:child_process';

/**
 * Type-checks with reason-types.ts. These files still pass reasons as `string`. Once none does, delete this file and
 * tsconfig.reasons.json, and stop excluding reason-types.ts in tsconfig.json.
 */
const exceptions = [
  'libs/controllers/restore/status.ts',
  'libs/engines/mysql/situations/source.test.ts',
  'libs/members/backup/archiving.ts',
  'libs/members/backup/schedule.ts',
  'libs/members/tls/certificates.ts',
  'services/observer/events.test.ts',
  'services/worker/health-polls.test.ts',
];

const { stdout, status } = spawnSync('node_modules/.bin/tsc', ['-p', 'test/checks/tsconfig.reasons.json'], {
  encoding: 'utf8',
});
if (status !== 0 && !stdout) throw new Error('tsc did not finish');
const findings = stdout
  .split(/\n(?=\S)/)
  .filter((error) => error && !exceptions.some((path) => error.startsWith(path)));
for (const finding of findings) console.error(finding);
if (findings.length > 0) process.exit(1);
