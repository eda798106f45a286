import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { QuorateError } from '../errors/catalogue.ts';

/**
 * Microsoft Entra Workload ID: exchanges the service account's token for one of Azure Storage. It is a single request
 * (Microsoft identity platform, "Access token request with a federated credential"), so `@azure/identity` is not loaded.
 */

const granted = z.object({ access_token: z.string(), expires_in: z.number() });

interface Credential {
  getToken(): Promise<{ token: string; expiresOnTimestamp: number }>;
}

/** `undefined` unless Azure's webhook has injected its variables into this pod. */
export function workloadIdentity(env: NodeJS.ProcessEnv): Credential | undefined {
  const { AZURE_FEDERATED_TOKEN_FILE: file, AZURE_TENANT_ID: tenant, AZURE_CLIENT_ID: client } = env;
  const { AZURE_AUTHORITY_HOST: authority = 'https://login.microsoftonline.com/' } = env;
  if (!file || !tenant || !client) return undefined;
  return {
    async getToken() {
      const body = new URLSearchParams({
        grant_type: 'client_credentials',
        client_id: client,
        scope: 'https://storage.azure.com/.default',
        client_assertion_type: 'urn:ietf:params:oauth:client-assertion-type:jwt-bearer',
        // The kubelet rotates it.
        client_assertion: (await readFile(file, 'utf8')).trim(),
      });
      const url = new URL(`${tenant}/oauth2/v2.0/token`, authority);
      const reply = await fetch(url, {
        method: 'POST',
        body,
        signal: AbortSignal.timeout(30_000),
      });
      if (!reply.ok) {
        const code = reply.status >= 500 || reply.status === 429 ? 'STORE_UNREACHABLE' : 'STORE_REFUSED';
        throw new QuorateError(code, `Microsoft Entra ID: ${(await reply.text()).slice(0, 500)}`);
      }
      const { access_token: token, expires_in: seconds } = granted.parse(await reply.json());
      return { token, expiresOnTimestamp: Date.now() + seconds * 1000 };
    },
  };
}
