/** Files that are slow and seldom find anything. `npm test` leaves them to the release tests. */
export const slowTests: string[] = [
  // Sweeps and large inputs. Quicker tests cover single cases.
  'libs/engines/bad-disks.test.ts',
  'libs/engines/early-requests.test.ts',
  'libs/engines/images.test.ts',
  'libs/inspect/debugger/trace.test.ts',
  'libs/inspect/forecast/learn.test.ts',
  'libs/inspect/forecast/related.test.ts',
  'services/backup/archive/scale.test.ts',
  'test/faults/input/input.test.ts',
  'test/integration/examples.test.ts',
  'test/integration/large-resources.test.ts',
  'test/integration/teams.test.ts',
  // Long operations on real databases.
  'test/copies/adopted-sources.test.ts',
  'test/copies/adoption-errors.test.ts',
  'test/copies/backup-holds.test.ts',
  'test/copies/cut-off-primary.test.ts',
  'test/copies/exact-values.test.ts',
  'test/copies/mongodb-adoption.test.ts',
  'test/copies/mongodb-partial.test.ts',
  'test/copies/mysql-joining.test.ts',
  'test/copies/mysql-partial.test.ts',
  'test/copies/postgres-partial.test.ts',
  'test/copies/redis-sentinel-adoption.test.ts',
  'test/integration/locked-members.test.ts',
  'test/integration/mongodb-pitr.test.ts',
  'test/integration/redis-backup.test.ts',
  'test/integration/redis-lost-shard.test.ts',
  'test/integration/redis-sentinel.test.ts',
  'test/integration/redis-tls.test.ts',
  'test/integration/user-code.test.ts',
  // Outside engines under a whole operator. test/compat checks their contract.
  'test/integration/example-engine.test.ts',
  'test/integration/outside-engine.test.ts',
  'test/integration/write-an-engine.test.ts',
  // Each starts all services for one feature.
  'test/console/live.test.ts',
  'test/integration/cli-edits.test.ts',
  'test/integration/cli-up-failures.test.ts',
  'test/integration/kubes.test.ts',
  'test/integration/scope.test.ts',
  'test/integration/traces.test.ts',
  'test/pipeline/fatal-work.test.ts',
  'test/pipeline/small.test.ts',
  // They start Helm or the CLI for each case. chart.test.ts and debugger/screen.test.ts cover the main cases.
  'services/cli/commands/replay.test.ts',
  'test/integration/chart-values.test.ts',
  // The smoke test builds and runs the image.
  'test/integration/image.test.ts',
  // A detail of the sandbox, with two versions of kubectl.
  'test/sandbox/list.test.ts',
];
