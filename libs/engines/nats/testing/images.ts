import { defaultPath, type ImageRecipe } from '../../../sdk/testing/index.ts';
import { servers } from '../local-programs.ts';

/** docker.io/library/nats:VERSION-alpine: BusyBox, and no user of its own. */
export const images: ImageRecipe[] = Object.entries(servers.releases).map(
  ([version, release], index, all) => ({
    reference: `docker.io/library/nats:${version}-alpine`,
    isInGate: index === all.length - 1,
    debian: { release, packages: servers.packages, version },
    setup: ['mv /usr/sbin/nats-server /usr/local/bin/'],
    busybox: 'all',
    config: { Env: [`PATH=${defaultPath}`, `NATS_SERVER=${version}`], Cmd: ['nats-server'] },
  }),
);

export const currentImages: ImageRecipe[] = ['2.14.10'].map((version) => ({
  reference: `docker.io/library/nats:${version}-alpine`,
  debian: { release: 'bookworm', packages: ['base-files'] },
  go: { '/usr/local/bin/nats-server': `github.com/nats-io/nats-server/v2@v${version}` },
  busybox: 'all',
  config: { Env: [`PATH=${defaultPath}`, `NATS_SERVER=${version}`], Cmd: ['nats-server'] },
}));
