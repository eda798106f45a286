import { adoptionPhases } from '../adoption/phases.ts';
import { openStage } from '../stage.ts';

const seen = await openStage();
const common = { engine: 'postgres', options: ['--restart-source', '--set', 'members=2'] };

adoptionPhases(seen, {
  ...common,
  chart: 'postgres-bitnami',
  workload: 'statefulset/store-postgresql',
  login: {
    host: 'store-postgresql',
    port: 5432,
    username: 'app',
    password: 'of the application',
    database: 'store',
  },
  prints: [
    /is online\. The source restarts once/,
    /max_connections: 150/,
    /spec\.config: work_mem/,
    /networkpolicy\/store-postgresql/,
  ],
});

adoptionPhases(seen, {
  ...common,
  chart: 'postgres-official',
  workload: 'statefulset/shop-db',
  login: {
    host: 'shop-db-0.shop-db',
    port: 5432,
    username: 'shop',
    password: "it's a $ecret: 1",
    database: 'shop',
  },
  prints: [/needs a pause of about/, /no replica identity.*large objects/, /RetentionPolicy becomes Retain/],
  isUndone: true,
});
