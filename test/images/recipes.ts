import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { images as cassandra } from '../../libs/engines/cassandra/testing/images.ts';
import { images as etcd } from '../../libs/engines/etcd/testing/images.ts';
import { images as kafka } from '../../libs/engines/kafka/testing/images.ts';
import { images as mongodb } from '../../libs/engines/mongodb/testing/images.ts';
import { images as mysql } from '../../libs/engines/mysql/testing/images.ts';
import { images as nats } from '../../libs/engines/nats/testing/images.ts';
import { images as postgres } from '../../libs/engines/postgres/testing/images.ts';
import { images as redis } from '../../libs/engines/redis/testing/images.ts';
import { images as zookeeper } from '../../libs/engines/zookeeper/testing/images.ts';
import type { ImageRecipe } from '../../libs/members/testing/image-recipe.ts';

type Values = Record<'nats' | 'redis', { image: { repository: string; tag: string } }>;

const values = parse(readFileSync('deploy/helm/quorate/values.yaml', 'utf8')) as Values;

/** An Alpine image under the name in the chart's defaults. It holds the nearest version that Debian has. */
function bundled(server: keyof Values, nearest: ImageRecipe | undefined): ImageRecipe {
  if (!nearest) throw new Error(`there is no recipe for ${server}`);
  const { repository, tag } = values[server].image;
  return { ...nearest, reference: `${repository}:${tag}`, isInGate: true, busybox: 'all' };
}

/** Every image that the tests on a real Kubernetes run, except Quorate's own. App has none: its tests run that of Redis. */
export const recipes: ImageRecipe[] = [
  ...[etcd, redis, postgres, mysql, mongodb, cassandra, zookeeper, kafka, nats].flat(),
  bundled('nats', nats.at(-1)),
  bundled('redis', redis[0]),
];
