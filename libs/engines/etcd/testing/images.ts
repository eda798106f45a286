import { defaultPath, type ImageRecipe } from '../../../members/testing/image-recipe.ts';
import { servers } from '../local-programs.ts';

/** quay.io/coreos/etcd is distroless. 3.4.23 has BusyBox's `sh` and `mkdir`; later images have no shell. */
export const images: ImageRecipe[] = Object.entries(servers.releases).map(([version, release]) => {
  const hasShell = version === '3.4.23';
  return {
    reference: `quay.io/coreos/etcd:v${version}`,
    isInGate: !hasShell,
    debian: { release, packages: servers.packages, version },
    setup: ['mv /usr/bin/etcd* /usr/local/bin/', 'mkdir -p /var/etcd /var/lib/etcd'],
    busybox: hasShell ? ['sh', 'mkdir'] : [],
    config: {
      Env: [`PATH=${defaultPath}`],
      Cmd: ['/usr/local/bin/etcd'],
      ...(!hasShell && { WorkingDir: '/var/lib/etcd' }),
    },
  };
});

/** Neither Debian nor conda-forge has 3.6. */
export const currentImages: ImageRecipe[] = ['3.6.17'].map((version) => ({
  reference: `quay.io/coreos/etcd:v${version}`,
  debian: { release: 'bookworm', packages: ['base-files'] },
  go: {
    '/usr/local/bin/etcd': `go.etcd.io/etcd/server/v3@v${version}`,
    '/usr/local/bin/etcdctl': `go.etcd.io/etcd/etcdctl/v3@v${version}`,
    '/usr/local/bin/etcdutl': `go.etcd.io/etcd/etcdutl/v3@v${version}`,
  },
  setup: ['mkdir -p /var/etcd /var/lib/etcd'],
  busybox: [],
  config: { Env: [`PATH=${defaultPath}`], Cmd: ['/usr/local/bin/etcd'], WorkingDir: '/var/lib/etcd' },
}));
