import { join } from 'node:path';
import { freePort } from '../../../services/cli/processes/servers.ts';
import type { App } from '../app.ts';
import { javaOptions } from '../workplace.ts';

const admin = { username: 'admin', password: 'of-the-test' };

export const app: App = {
  packages: {
    archive: 'org.keycloak:keycloak-quarkus-dist:26.7.3:tar.gz',
    build: ['bin/kc.sh', 'build', '--db=mysql'],
  },
  async start(place) {
    const [binding, port] = [await place.mount('keycloak-server-binding'), await freePort()];
    const server = place.serve([join(place.packages, 'bin/kc.sh'), 'start', '--optimized'], {
      JAVA_OPTS: javaOptions.join(' '),
      KC_DB_URL: binding.entry('jdbc-uri'),
      KC_DB_USERNAME: binding.entry('username'),
      KC_DB_PASSWORD: binding.entry('password'),
      KC_TRUSTSTORE_PATHS: binding.file('ca.crt'),
      ...{ KC_BOOTSTRAP_ADMIN_USERNAME: admin.username, KC_BOOTSTRAP_ADMIN_PASSWORD: admin.password },
      ...{ KC_HTTP_ENABLED: 'true', KC_HTTP_HOST: '127.0.0.1', KC_HTTP_PORT: String(port) },
      ...{ KC_HOSTNAME_STRICT: 'false', KC_CACHE: 'local' },
    });
    async function request(path: string, options: RequestInit): Promise<Response> {
      const response = await fetch(`http://127.0.0.1:${port}/${path}`, options);
      // 409: an earlier attempt has created the user.
      if (!response.ok && response.status !== 409) throw new Error(`${path}: ${response.status}`);
      return response;
    }
    async function logIn(): Promise<string> {
      const body = new URLSearchParams({ ...admin, client_id: 'admin-cli', grant_type: 'password' });
      const response = await request('realms/master/protocol/openid-connect/token', { method: 'POST', body });
      return ((await response.json()) as { access_token: string }).access_token;
    }
    await place.until('it has installed', server, () => logIn().catch(() => false));
    return async (username) => {
      const headers = { authorization: `Bearer ${await logIn()}`, 'content-type': 'application/json' };
      await request('admin/realms/master/users', {
        method: 'POST',
        headers,
        body: JSON.stringify({ username }),
      });
      const users = await (await request('admin/realms/master/users', { headers })).json();
      return (users as { username: string }[]).map((each) => each.username);
    };
  },
};
