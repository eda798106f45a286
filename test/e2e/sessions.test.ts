import assert from 'node:assert/strict';
import { after, describe, type TestContext } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { servers as mysqlServers } from '../../libs/engines/mysql/local-programs.ts';
import { servers as redisServers } from '../../libs/engines/redis/local-programs.ts';
import { messageOf } from '../../libs/errors/catalogue.ts';
import { type KubeObject, labels } from '../../libs/kube/object.ts';
import { entriesOf } from '../../libs/members/objects/secret.ts';
import { commandAnnotations } from '../../libs/members/state/commands.ts';
import { departureAnnotation } from '../../libs/members/state/departure.ts';
import { type Lifecycle, phases, sequentialPhases } from './lifecycles/lifecycle.ts';
import { mysqlLifecycle } from './lifecycles/mysql.ts';
import { newer, older, redisLifecycle } from './lifecycles/redis.ts';
import { watchedCluster } from './lifecycles/running-cluster.ts';
import { type Application, mysqlApplication, redisApplication } from './sessions/applications.ts';
import { type LaggingService, laggingService } from './sessions/service.ts';
import { openStage } from './stage.ts';

/** Drivers with default settings follow the primary although kube-proxy lags. The explorer has the other changes of the primary. Pauses are reported, and not asserted. */

const seen = await openStage({ servers: [mysqlServers, redisServers] });
const { stage } = seen;

const redisWith = (spec: object): Lifecycle => ({
  ...redisLifecycle,
  spec: { shards: 1, replicas: 2, ...spec },
  members: 3,
  services: () => 3,
});

const lifecycles: Record<string, Lifecycle> = {
  redis: redisWith({ version: older }),
  cache: redisWith({ version: newer, persistence: false }),
  mysql: mysqlLifecycle,
};

for (const [name, lifecycle] of Object.entries(lifecycles))
  describe(name, { skip: process.env['LIFE']?.split(',').includes(name) === false }, () => {
    const cluster = watchedCluster(seen, name, lifecycle);
    const tell = sequentialPhases();
    const primary = (): KubeObject | undefined =>
      cluster.pods().find(({ metadata }) => metadata.labels?.[labels.role] === 'primary');
    let service: LaggingService;
    let application: Application;
    after(async () => {
      await application?.close();
      service?.close();
      await cluster.remove();
    });

    const hasMovedFrom = ({ metadata }: KubeObject): Promise<unknown> =>
      cluster.until('the label has moved', () => (primary()?.metadata ?? metadata).name !== metadata.name);

    /** The application writes throughout. When Quorate has finished, all its connections must work. */
    async function survives(t: TestContext, event: (old: KubeObject) => Promise<unknown>): Promise<void> {
      const old = primary();
      assert.ok(old);
      const errors: string[] = [];
      let [isOver, pauseMs] = [false, 0];
      async function keepWriting(): Promise<void> {
        for (let lastMs = Date.now(); !isOver; await sleep(20))
          try {
            await application.write();
            [pauseMs, lastMs] = [Math.max(pauseMs, Date.now() - lastMs), Date.now()];
          } catch (error) {
            errors.push(messageOf(error));
          }
      }
      const writing = keepWriting();
      try {
        await event(old);
        await hasMovedFrom(old);
        await cluster.until('the last round is over', () =>
          cluster.pods().every(({ metadata }) => !metadata.annotations?.[departureAnnotation]),
        );
        await cluster.settles(3);
      } finally {
        isOver = true;
      }
      await writing;
      await application.write();
      await cluster.until('the waiters have moved', () => application.hasWaiters?.() ?? true);
      t.diagnostic(`pause ${pauseMs} ms, ${errors.length} errors: ${[...new Set(errors)].join(' | ')}`);
    }

    function request(old: KubeObject): Promise<unknown> {
      const to = cluster.pods().find(({ metadata }) => metadata.name !== old.metadata.name)?.metadata.name;
      return stage.kubectl('annotate', cluster.kind, name, `${commandAnnotations.switchoverTo}=${to}`);
    }

    tell('it is created', async () => {
      await phases['it is created'](cluster);
      service = await laggingService(() => Object(primary()?.['status']).podIP, lifecycle.port);
      const { password = '' } = entriesOf(await stage.get('secret', `${name}-app`));
      application = await (name === 'mysql' ? mysqlApplication : redisApplication)(service.port, password);
    });

    tell('a switchover while kube-proxy is 4 s behind', async (t) => {
      service.lagMs = 4000;
      await survives(t, request);
      service.lagMs = 50;
    });

    tell('the switchover has lost no write', () => application.verify());

    if (name === 'mysql')
      tell('a cluster that its standby has fenced ends its sessions', async () => {
        await application.fence?.();
      });
  });
