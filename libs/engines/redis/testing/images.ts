import { join } from 'node:path';
import { defaultPath, type ImageRecipe } from '../../../members/testing/image-recipe.ts';
import { servers } from '../local-programs.ts';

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

/** From conda-forge. Valkey's image has its programs under the names of Redis as well. */
export const currentImages: ImageRecipe[] = [
  { repository: 'docker.io/library/redis', name: 'redis', version: '8.8.0' },
  { repository: 'docker.io/valkey/valkey', name: 'valkey', version: '9.1.0' },
].map(({ repository, name, version }) => {
  const folders = { '/usr/local/bin': 'bin', '/usr/local/lib': 'lib' };
  const lists = { [version]: join(import.meta.dirname, `${name}-${version}.sha256`) };
  const links = ['server', 'cli'].map((each) => `ln -sf valkey-${each} /usr/local/bin/redis-${each}`);
  return {
    reference: `${repository}:${version}`,
    debian: { release: 'bookworm', packages: ['base-files'] },
    download: { image: name, downloads: { lists, folders: () => folders }, version },
    copy: folders,
    account: { name, id: 999, home: `/home/${name}` },
    setup: [...(name === 'valkey' ? links : []), `install -d -o ${name} -g ${name} /data`],
    config: { Env: [`PATH=${defaultPath}`], WorkingDir: '/data', Cmd: [`${name}-server`] },
  };
});
