import type { Shape } from './shape.ts';

export const shapes: Shape[] = [
  {
    chart: 'mongodb-official',
    workload: 'statefulset/catalog',
    login: { host: 'catalog', port: 27017, username: 'boss', password: 'of the root user' },
    prints: [/no oplog/, /primaryService: true/, /username: boss/],
    isUndone: true,
    failsOver: true,
  },
  {
    chart: 'mongodb-open',
    workload: 'statefulset/notes',
    login: { host: 'notes-0.notes', port: 27017, database: 'notes' },
    prints: [/access control stays off/, /allowUnauthenticated: true/],
    isUndone: true,
  },
  {
    chart: 'mongodb-bitnami',
    workload: 'deployment/store-mongodb',
    login: {
      host: 'store-mongodb',
      port: 27017,
      username: 'app',
      password: 'of-the-application',
      database: 'app',
    },
    prints: [
      /secretKey: mongodb-root-password/,
      /secretKey: mongodb-passwords/,
      /app.app becomes Quorate's own/,
    ],
    failsOver: true,
  },
];
