import { app as django } from '../../../apps/programs/django.ts';
import type { Shape } from './shape.ts';

const options = ['--restart-source', '--set', 'members=2'];

export const shapes: Shape[] = [
  {
    chart: 'postgres-bitnami',
    workload: 'statefulset/store-postgresql',
    options,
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
    program: { app: django, secret: 'web-binding', entries: { type: 'postgresql' } },
  },
  {
    chart: 'postgres-official',
    workload: 'statefulset/shop-db',
    options,
    login: {
      host: 'shop-db-0.shop-db',
      port: 5432,
      username: 'shop',
      password: "it's a $ecret: 1",
      database: 'shop',
    },
    prints: [
      /needs a pause of about/,
      /no replica identity.*large objects/,
      /RetentionPolicy becomes Retain/,
    ],
    isUndone: true,
  },
];
