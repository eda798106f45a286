import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import * as cassandra from '../../libs/engines/cassandra/testing/images.ts';
import * as etcd from '../../libs/engines/etcd/testing/images.ts';
import * as kafka from '../../libs/engines/kafka/testing/images.ts';
import * as mongodb from '../../libs/engines/mongodb/testing/images.ts';
import * as mysql from '../../libs/engines/mysql/testing/images.ts';
import * as nats from '../../libs/engines/nats/testing/images.ts';
import * as postgres from '../../libs/engines/postgres/testing/images.ts';
import * as redis from '../../libs/engines/redis/testing/images.ts';
import { versions } from '../../libs/engines/versions.ts';
import * as zookeeper from '../../libs/engines/zookeeper/testing/images.ts';
import type { ImageRecipe } from '../../libs/members/testing/image-recipe.ts';
import { monitoringImages } from './monitoring.ts';

type Values = Record<'nats' | 'redis', { image: { repository: string; tag: string } }>;

function under(reference: string, nearest: ImageRecipe | undefined): ImageRecipe {
  if (!nearest) throw new Error(`there is no recipe for ${reference}`);
  return { ...nearest, reference, isInGate: false };
}

/** Alpine images under the names in the defaults of a checkout's chart. They hold the nearest versions that Debian has. */
export function bundledImages(checkout: string): ImageRecipe[] {
  const values = parse(readFileSync(join(checkout, 'deploy/helm/quorate/values.yaml'), 'utf8')) as Values;
  const bundled = ({ image }: Values['nats'], nearest: ImageRecipe | undefined): ImageRecipe => ({
    ...under(`${image.repository}:${image.tag}`, nearest),
    isInGate: true,
    busybox: 'all',
  });
  return [bundled(values.nats, nats.images.at(-1)), bundled(values.redis, redis.images[0])];
}

/** Those of the versions that people choose today. */
export const currentRecipes: ImageRecipe[] = [etcd, redis, postgres, mysql, mongodb, nats].flatMap(
  ({ currentImages }) => currentImages,
);

/** Each database in the versions that tests upgrade between. */
export const engineRecipes: ImageRecipe[] = [
  etcd,
  redis,
  postgres,
  mysql,
  mongodb,
  cassandra,
  zookeeper,
  kafka,
  nats,
].flatMap(({ images }) => images);

/** Every image that the tests on a real Kubernetes run, except Quorate's own. App has none: its tests run that of Redis. */
export const recipes: ImageRecipe[] = [
  ...engineRecipes,
  ...currentRecipes,
  ...monitoringImages,
  postgres.poolerImage,
  mysql.legacyImage,
  // No package has the default itself.
  under(`docker.io/library/redis:${versions.redis.default}`, redis.images.at(-1)),
  under(`docker.io/library/mysql:${versions.mysql.default}`, mysql.images[0]),
  under(`docker.io/library/mongo:${versions.mongodb.default}`, mongodb.images.at(-1)),
  ...bundledImages('.'),
];
