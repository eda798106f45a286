import { join } from 'node:path';
import { metrics as mongodb } from '../../libs/engines/mongodb/metrics.ts';
import { metrics as mysql } from '../../libs/engines/mysql/metrics.ts';
import { metrics as nats } from '../../libs/engines/nats/metrics.ts';
import { metrics as postgres } from '../../libs/engines/postgres/metrics.ts';
import { metrics as redis } from '../../libs/engines/redis/metrics.ts';
import { jmxImage } from '../../libs/engines/versions.ts';
import { images as zookeepers } from '../../libs/engines/zookeeper/testing/images.ts';
import type { Exporter } from '../../libs/members/monitoring/source.ts';
import { defaultPath, type ImageRecipe } from '../../libs/members/testing/image-recipe.ts';

/** Stand-ins for the images that `spec.monitoring` needs. */

const base = {
  debian: { release: 'bookworm', packages: ['base-files'] },
  config: { Env: [`PATH=${defaultPath}`] },
};

/** The upstream program, in the version of the image's tag. */
const compiled = ({ image, program, hasShell }: Exporter, goPackage: string): ImageRecipe => ({
  ...base,
  reference: image,
  go: { [program]: `github.com/${goPackage}@v${/:v?([\d.]+)/.exec(image)?.[1]}` },
  busybox: hasShell ? 'all' : [],
});

const jars = (name: string): NonNullable<ImageRecipe['download']> => ({
  image: `monitoring-${name}`,
  version: 'jars',
  downloads: { lists: { jars: join(import.meta.dirname, `monitoring/${name}.sha256`) }, folders: () => ({}) },
});

/** The usual stand-in lacks the jars of the metrics provider, which the official image has. */
export const zookeeperWithMetrics = 'docker.io/library/zookeeper-with-metrics';

export const monitoringImages: ImageRecipe[] = [
  compiled(postgres.exporter, 'prometheus-community/postgres_exporter/cmd/postgres_exporter'),
  compiled(mysql.exporter, 'prometheus/mysqld_exporter'),
  compiled(mongodb.exporter, 'percona/mongodb_exporter'),
  compiled(redis.exporter, 'oliver006/redis_exporter'),
  compiled(nats.exporter, 'nats-io/prometheus-nats-exporter'),
  // Only the agent, in the last version that Maven Central has.
  {
    ...base,
    reference: jmxImage,
    download: jars('jmx-agent'),
    copy: { '/opt/prometheus-jmx-exporter': '.' },
    busybox: 'all',
  },
  ...zookeepers.slice(-1).map((recipe) => ({
    ...recipe,
    reference: recipe.reference.replace(/^[^:]+/, zookeeperWithMetrics),
    isInGate: false,
    download: jars('zookeeper'),
  })),
];
