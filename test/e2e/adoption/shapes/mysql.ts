import type { Shape } from './shape.ts';

const options = ['--set', 'members=2', '--set', 'version=8.4.2'];

export const shapes: Shape[] = [
  {
    options,
    chart: 'mysql-bitnami',
    workload: 'statefulset/store-mysql',
    login: {
      host: 'store-mysql',
      port: 3306,
      username: 'app',
      password: 'of the application',
      database: 'store',
    },
    prints: [
      /is online/,
      /gtid_mode are set to ON/,
      /character_set_server=utf8mb3/,
      /mysql_native_password=ON/,
    ],
  },
  {
    options,
    chart: 'mysql-official',
    workload: 'deployment/shop-db',
    login: { host: 'shop-db', port: 3306, username: 'root', password: "it's a $ecret: 1", database: 'shop' },
    prints: [/is online/, /secretKey: MYSQL_ROOT_PASSWORD/, /value: Europe\/Berlin/],
    isUndone: true,
  },
  {
    options,
    chart: 'mysql-tutorial',
    workload: 'statefulset/mysql',
    login: { host: 'mysql-0.mysql', port: 3306, username: 'root', database: 'test' },
    prints: [
      /needs a pause of about/,
      /cannot replicate from 5\.7/,
      /root keeps its empty password/,
      /- mysql-read/,
    ],
  },
];
