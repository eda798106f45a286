import { jetstream } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { loadSubject } from '../drivers/nats.ts';
import { loginOf } from '../drivers/support/login.ts';
import { type StartClient, shared } from './client.ts';

export const start: StartClient = (binding, options) => {
  const { host, port, auth, tls } = loginOf(binding);
  const login = { ...(auth && { user: auth.username, pass: auth.password }), ...(tls && { tls }) };
  const open = () => connect({ servers: `${host}:${port}`, ...login, ...options });
  const publisher = shared(open, (connection) => connection.closed());
  return {
    write: async () => jetstream(await publisher()).publish(loadSubject, 'x'),
    async wait(onHeard) {
      for await (const _ of (await open()).subscribe(loadSubject)) onHeard();
    },
  };
};

export const hasOneConnection = true;
