import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createSecureContext, type SecureContext } from 'node:tls';
import type { SentinelSettings } from './settings.ts';

/** The endpoint's mounted Secrets. The kubelet changes their files while it runs. */

/** Reads at each call. The last good value stays while a Secret is deleted or damaged, so that running clients go on. */
function following<Value>(read: () => Value): () => Value {
  let last = read();
  return () => {
    try {
      last = read();
    } catch {
      // The next call tries again.
    }
    return last;
  };
}

/** Throws if there is none at the start. The container then fails, and the cluster's status says why. */
export const mountedPasswords = ({
  folder,
  source,
}: NonNullable<SentinelSettings['login']>): (() => string[]) =>
  following(() => {
    // Kubernetes keeps the files in hidden folders, beside the links that lead to them.
    const names = readdirSync(folder).filter((name) => !name.startsWith('..'));
    const passwords = names.map((name) => readFileSync(join(folder, name), 'utf8')).filter(Boolean);
    if (passwords.length === 0) throw new Error(`spec.sentinel.password: ${source} is missing or empty`);
    return passwords;
  });

export function mountedCertificate(folder: string): () => SecureContext {
  let known: { text: string; context: SecureContext } | undefined;
  return following(() => {
    const [cert, key] = ['tls.crt', 'tls.key'].map((name) => readFileSync(join(folder, name), 'utf8'));
    const text = `${cert}${key}`;
    if (known?.text !== text) known = { text, context: createSecureContext({ cert, key }) };
    return known.context;
  });
}
