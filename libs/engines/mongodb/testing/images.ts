import { defaultPath, type ImageRecipe, keepInLocalBin } from '../../../members/testing/image-recipe.ts';
import { downloads, servers } from '../servers.ts';

/** docker.io/library/mongo, without `mongosh`. */
export const images: ImageRecipe[] = Object.keys(downloads.lists).map((version) => {
  const isEight = version.startsWith('8.');
  return {
    reference: `docker.io/library/mongo:${version}`,
    isInGate: isEight,
    debian: { release: 'bookworm', packages: ['gosu', 'procps'] },
    download: { image: servers.image, downloads, version },
    copy: downloads.folders(version),
    account: { name: 'mongodb', id: 999, home: '/data/db' },
    setup: [
      keepInLocalBin('mongod', 'mongodump', 'mongorestore'),
      'mv /usr/sbin/gosu /usr/local/bin/',
      'install -d -o mongodb -g mongodb /data/db /data/configdb',
    ],
    config: {
      Env: [
        `PATH=${defaultPath}`,
        'HOME=/data/db',
        `MONGO_VERSION=${version}`,
        ...(isEight ? ['GLIBC_TUNABLES=glibc.pthread.rseq=0'] : []),
      ],
      Cmd: ['mongod'],
      Volumes: { '/data/db': {}, '/data/configdb': {} },
    },
  };
});
