import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { freePort } from '../../../services/cli/processes/servers.ts';
import { variableOf } from '../../kubernetes/nodes.ts';
import type { App } from '../app.ts';

/** The programs of the four nodes, from conda-forge. */
export const app: App = {
  packages: {},
  async start(place) {
    const [binding, port, token] = [await place.mount('db-app'), await freePort(), randomUUID()];
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const key = place.write('accounts.key', String(privateKey.export({ type: 'pkcs8', format: 'pem' })));
    const server = place.serve([
      join(await variableOf('KUBE_CACHE'), 'programs/bin/kube-apiserver'),
      ...[`--etcd-servers=${binding.entry('endpoints')}`, `--etcd-cafile=${binding.file('ca.crt')}`],
      ...['--bind-address=127.0.0.1', `--secure-port=${port}`, '--cert-dir=certificates'],
      ...[
        '--advertise-address=127.0.0.1',
        '--endpoint-reconciler-type=none',
        '--service-cluster-ip-range=10.0.0.0/24',
      ],
      ...[`--service-account-key-file=${key}`, `--service-account-signing-key-file=${key}`],
      ...[
        '--service-account-issuer=test',
        `--token-auth-file=${place.write('tokens', `${token},admin,1,system:masters`)}`,
      ],
    ]);
    const login = [
      `--server=https://127.0.0.1:${port}`,
      `--token=${token}`,
      '--certificate-authority=certificates/apiserver.crt',
    ];
    const kubectl = (...args: string[]) => place.run(['kubectl', ...login, ...args]);
    await place.until('it is ready', server, () => kubectl('get', '--raw=/readyz').catch(() => false));
    return async (record) => {
      await kubectl('create', 'namespace', record).catch((error: Error) => {
        if (!error.message.includes('AlreadyExists')) throw error;
      });
      return (await kubectl('get', 'namespaces', '-o', 'jsonpath={.items[*].metadata.name}')).split(' ');
    };
  },
};
