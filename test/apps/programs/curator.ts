import { join } from 'node:path';
import type { App } from '../app.ts';

export const app: App = {
  packages: { maven: ['org.apache.curator:curator-recipes:5.9.0'] },
  async start(place) {
    const binding = await place.mount('db-app');
    const login = `username="${binding.entry('username')}" password="${binding.entry('password')}"`;
    const jaas = place.write(
      'jaas.conf',
      `Client { org.apache.zookeeper.server.auth.DigestLoginModule required ${login}; };`,
    );
    const properties = [
      ...[
        'client.secure=true',
        'clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty',
        'fips-mode=false',
      ],
      ...[`ssl.trustStore.location=${binding.file('ca.crt')}`, 'ssl.trustStore.type=PEM'],
    ];
    return place.converse(
      place.java(
        ...[...properties.map((each) => `-Dzookeeper.${each}`), `-Djava.security.auth.login.config=${jaas}`],
        ...[
          join(import.meta.dirname, 'CuratorLocks.java'),
          `${binding.entry('host')}:${binding.entry('port')}`,
        ],
      ),
    );
  },
};
