import { join } from 'node:path';
import type { App } from '../app.ts';

/** The switchover changes the leader of etcd and the primary of MySQL, and replaces the tablet and one vtgate. */
export const app: App = {
  packages: {
    pip: ['PyMySQL==1.2.4'],
    go: {
      module: 'vitess.io/vitess@v0.24.4',
      programs: ['go/cmd/vtgate', 'go/cmd/vttablet', 'go/cmd/vtctldclient'],
    },
  },
  inImage: { '/vt/bin': 'bin/' },
  async start(place) {
    const PASSWORD = (await place.mount('db-vitess-binding')).entry('password');
    return place.converse([place.python, '-P', join(import.meta.dirname, 'vitess_orders.py')], { PASSWORD });
  },
};
