import {
  defaultPath,
  type ImageRecipe,
  javaHome,
  javaPackage,
  linkJava,
} from '../../../members/testing/image-recipe.ts';
import { downloads, servers } from '../local-programs.ts';

const volumes = ['/etc/kafka/secrets', '/var/lib/kafka/data', '/mnt/shared/config'];

/** docker.io/apache/kafka: BusyBox as `sh`, and a `USER` by name. The original has musl and Java 21. */
export const images: ImageRecipe[] = Object.keys(downloads.lists).map((version, index, all) => ({
  reference: `docker.io/apache/kafka:${version}`,
  isInGate: index === all.length - 1,
  debian: { release: 'bookworm', packages: [javaPackage] },
  download: { image: servers.image, downloads, version },
  copy: downloads.folders(version),
  account: { name: 'appuser', id: 1000, home: '/home/appuser' },
  setup: [
    linkJava,
    'mv /usr/bin/bash /usr/local/bin/',
    `install -d -o appuser -g appuser /home/appuser ${volumes.join(' ')}`,
    'chown -R appuser:appuser /opt/kafka',
  ],
  busybox: 'all',
  config: {
    User: 'appuser',
    Env: [`PATH=${javaHome}/bin:${defaultPath}`, `JAVA_HOME=${javaHome}`],
    Volumes: Object.fromEntries(volumes.map((path) => [path, {}])),
  },
}));
