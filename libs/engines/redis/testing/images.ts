import { join } from 'node:path';
import { defaultPath, type ImageRecipe } from '../../../members/testing/image-recipe.ts';
import { servers } from '../servers.ts';

const modules = '/usr/local/lib/redis/modules';

/** docker.io/library/redis. Debian lacks the four modules of Redis 8, so an empty one stands in for them. */
export const images: ImageRecipe[] = Object.entries(servers.releases).map(([version, release]) => {
  const isEight = version.startsWith('8.');
  return {
    reference: `docker.io/library/redis:${version}`,
    isInGate: isEight,
    debian: { release, packages: [...servers.packages, ...(isEight ? [] : ['gosu'])], version },
    account: { name: 'redis', id: 999, home: '/home/redis' },
    setup: ['mv /usr/bin/redis-* /usr/local/bin/', 'install -d -o redis -g redis /data'],
    ...(isEight && { libraries: { [`${modules}/standin.so`]: join(import.meta.dirname, 'module.c') } }),
    config: {
      Env: [`PATH=${defaultPath}`, `REDIS_VERSION=${version}`],
      WorkingDir: '/data',
      Cmd: ['redis-server'],
      Volumes: { '/data': {} },
    },
  };
});
