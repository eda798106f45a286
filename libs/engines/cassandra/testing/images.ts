import { join } from 'node:path';
import {
  defaultPath,
  type ImageRecipe,
  javaHome,
  javaPackage,
  linkJava,
} from '../../../members/testing/image-recipe.ts';
import { downloads, servers } from '../local-programs.ts';

const home = '/opt/cassandra';

/**
 * docker.io/library/cassandra. No package registry has the release's own scripts, so those in `image/` stand in for them.
 * The official 4.1 has Java 11.
 */
export const images: ImageRecipe[] = Object.keys(downloads.lists).map((version, index, all) => ({
  reference: `docker.io/library/cassandra:${version}`,
  isInGate: index === all.length - 1,
  debian: { release: 'bookworm', packages: [javaPackage, 'gosu', 'procps', 'python3', 'python3-cassandra'] },
  download: { image: servers.image, downloads, version },
  copy: {
    [`${home}/lib`]: '.',
    [`${home}/bin`]: join(import.meta.dirname, '../sandbox/bin'),
    [`${home}/bin/cassandra`]: join(import.meta.dirname, 'image/cassandra'),
    [`${home}/bin/nodetool`]: join(import.meta.dirname, 'image/nodetool'),
    '/etc/cassandra': join(import.meta.dirname, 'image/conf'),
  },
  account: { name: 'cassandra', id: 999, home: '/home/cassandra' },
  setup: [
    linkJava,
    'mv /usr/sbin/gosu /usr/local/bin/',
    // The sandbox's choice of collector and compiler is not the image's.
    `sed -i /^-XX/d ${home}/bin/java.options`,
    'install -d -o cassandra -g cassandra -m 1777 /etc/cassandra /var/lib/cassandra /var/log/cassandra',
    `ln -s /etc/cassandra ${home}/conf && ln -s /var/lib/cassandra ${home}/data && ln -s /var/log/cassandra ${home}/logs`,
  ],
  config: {
    Env: [
      `PATH=${home}/bin:${javaHome}/bin:${defaultPath}`,
      `JAVA_HOME=${javaHome}`,
      `CASSANDRA_HOME=${home}`,
      'CASSANDRA_CONF=/etc/cassandra',
    ],
    Cmd: ['cassandra', '-f'],
    Volumes: { '/var/lib/cassandra': {} },
  },
}));
