import type { Servers } from '../../sdk/plan.ts';

export const servers: Servers = {
  image: 'nats',
  packages: ['nats-server'],
  releases: { '2.9.10': 'bookworm', '2.10.27': 'trixie' },
  versionCommand: ['nats-server', '--version'],
  scripts: [],
};
