import { after, describe } from 'node:test';
import { appLife } from './lives/app.ts';
import { cassandraLife } from './lives/cassandra.ts';
import { etcdLife } from './lives/etcd.ts';
import { kafkaLife } from './lives/kafka.ts';
import { tellLife } from './lives/life.ts';
import { mongodbLife } from './lives/mongodb.ts';
import { mysqlLife } from './lives/mysql.ts';
import { natsLife } from './lives/nats.ts';
import { postgresLife } from './lives/postgres.ts';
import { redisLife } from './lives/redis.ts';
import { redisPrimaryLife } from './lives/redis-primary.ts';
import { noteShown } from './lives/shown.ts';
import { zookeeperLife } from './lives/zookeeper.ts';
import { openStage } from './stage.ts';

const seen = await openStage();
/** The longest first, so that none of them is left alone at the end. */
const all = {
  cassandra: cassandraLife,
  kafka: kafkaLife,
  mysql: mysqlLife,
  zookeeper: zookeeperLife,
  mongodb: mongodbLife,
  redis: redisLife,
  postgres: postgresLife,
  etcd: etcdLife,
  session: redisPrimaryLife,
  nats: natsLife,
  app: appLife,
};
/** Those of some engines alone, where they are named: `LIFE=nats,redis npm run e2e -- life`. */
const named = process.env['LIFE']?.split(',');
const lives = Object.entries(all).filter(([, { engine }]) => named?.includes(engine) ?? true);

/** `CHAPTERS=all` is a full run: the README's table is made of what it shows. */
const isFull = process.env['CHAPTERS'] === 'all';
/** Else, slow ones leave out some chapters beside others. */
const isWhole = isFull || lives.length === 1;
const { kubernetes } = seen.stage.bench;

/** More than these at a time, and two cores do not let members answer in time. */
const atOnce = isFull ? 3 : { sandbox: 5, real: 4 }[kubernetes];

describe('the life of a cluster', { concurrency: atOnce }, () => {
  for (const [name, life] of lives)
    describe(`${name} (${life.engine})`, { concurrency: 1 }, () => {
      const chapters = tellLife(seen, name, life, isWhole);
      if (isFull) after(() => noteShown(name, { engine: life.engine, kubernetes, chapters }));
    });
});
