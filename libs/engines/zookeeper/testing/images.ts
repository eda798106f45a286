import {
  defaultPath,
  type ImageRecipe,
  javaHome,
  javaPackage,
  linkJava,
} from '../../../sdk/testing/index.ts';
import { downloads, servers } from '../local-programs.ts';

/** docker.io/library/zookeeper, without the release's `zk*.sh`. */
export const images: ImageRecipe[] = Object.keys(downloads.lists).map((version, index, all) => {
  const home = `/apache-zookeeper-${version}-bin`;
  return {
    reference: `docker.io/library/zookeeper:${version}`,
    isInGate: index === all.length - 1,
    debian: { release: 'bookworm', packages: [javaPackage, 'gosu'] },
    download: { image: servers.image, downloads, version },
    copy: downloads.folders(version),
    account: { name: 'zookeeper', id: 1000, home: '/home/zookeeper' },
    setup: [linkJava, 'install -d -o zookeeper -g zookeeper /data /datalog /logs /conf'],
    config: {
      Env: [
        `PATH=${javaHome}/bin:${defaultPath}:${home}/bin`,
        `JAVA_HOME=${javaHome}`,
        'ZOOCFGDIR=/conf',
        'ZOO_CONF_DIR=/conf',
        'ZOO_DATA_DIR=/data',
        'ZOO_DATA_LOG_DIR=/datalog',
        'ZOO_LOG_DIR=/logs',
      ],
      WorkingDir: home,
      Volumes: { '/data': {}, '/datalog': {}, '/logs': {} },
    },
  };
});
