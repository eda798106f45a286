import { join } from 'node:path';
import { defaultPath, type ImageRecipe, keepInLocalBin } from '../../../members/testing/image-recipe.ts';
import type { Downloads } from '../../../sdk/engine.ts';
import { downloads, servers } from '../local-programs.ts';

/** docker.io/library/mysql. It is Oracle Linux: `sh` is bash, and `mysqlbinlog`, `which` and `hostname` are missing. */
const imageOf = (
  version: string,
  source: Pick<ImageRecipe, 'debian' | 'download' | 'copy'>,
): ImageRecipe => ({
  reference: `docker.io/library/mysql:${version}`,
  isInGate: version.startsWith('8.4.'),
  ...source,
  account: { name: 'mysql', id: 999, home: '/var/lib/mysql' },
  setup: [
    keepInLocalBin('mysqld', 'mysql', 'mysqladmin', 'mysqldump', 'mysql_tzinfo_to_sql'),
    'mv /usr/sbin/gosu /usr/local/bin/',
    'ln -sf bash /usr/bin/sh',
    'rm -f /usr/bin/which* /usr/bin/hostname',
    'install -d -o mysql -g mysql -m 1777 /var/lib/mysql /var/run/mysqld',
    'mkdir -p /etc/mysql/conf.d',
    String.raw`printf '%s\n' '[mysqld]' host-cache-size=0 skip-name-resolve datadir=/var/lib/mysql user=mysql \
      socket=/var/run/mysqld/mysqld.sock '[client]' socket=/var/run/mysqld/mysqld.sock '!includedir /etc/mysql/conf.d/' >/etc/my.cnf`,
  ],
  config: {
    Env: [`PATH=${defaultPath}`, `MYSQL_VERSION=${version}`],
    Cmd: ['mysqld'],
    Volumes: { '/var/lib/mysql': {} },
  },
});

export const images: ImageRecipe[] = Object.keys(downloads.lists).map((version) =>
  imageOf(version, {
    debian: { release: 'bookworm', packages: ['gosu', 'tzdata'] },
    download: { image: servers.image, downloads, version },
    copy: downloads.folders(version),
  }),
);

const legacyVersion = '5.7.20';

export const legacyDownloads: Downloads = {
  ...downloads,
  lists: { [legacyVersion]: join(import.meta.dirname, `${legacyVersion}.sha256`) },
};

/** No member runs it. It is the source in the tests of adoption. */
export const legacyImage: ImageRecipe = imageOf('5.7', {
  debian: { release: 'bookworm', packages: ['gosu', 'tzdata', 'libcrypt1'] },
  download: { image: servers.image, downloads: legacyDownloads, version: legacyVersion },
  copy: downloads.folders(legacyVersion),
});

/** Only Debian's unstable has an LTS release of 9. */
export const currentImages: ImageRecipe[] = ['9.7.4'].map((version) =>
  imageOf(version, {
    debian: {
      release: 'sid',
      packages: ['mysql-server-core', 'mysql-client-core', 'gosu', 'tzdata'],
      version,
    },
  }),
);
