import cassandra from 'cassandra-driver';
import { loadPrefix } from '../driver.ts';
import { loginOf, verifyAs } from '../drivers/support/login.ts';
import type { StartClient } from './client.ts';

/** CQL has nothing to wait on. */
export const start: StartClient = (binding) => {
  const { host, port, auth, tls } = loginOf(binding);
  const client = new cassandra.Client({
    ...{ contactPoints: [host], protocolOptions: { port }, localDataCenter: 'dc1' },
    ...(auth && { credentials: auth }),
    ...(tls && { sslOptions: { ...tls, ...verifyAs(host) } }),
  });
  const insert = "INSERT INTO explore.writes (id, value) VALUES (?, 'x')";
  return { write: (lane) => client.execute(insert, [`${loadPrefix}${lane}`]) };
};
