import type { Address } from './binding.ts';

/** What Spring Cloud Bindings reads beyond the keys of the Service Binding specification, by the binding's type. Pure. */

type Entries = Record<string, string>;

/** Types that Spring knows under another name. `<name>-app` keeps the old one, which applications may compare. */
export const springTypes: Record<string, string> = { postgres: 'postgresql' };

const keysOf: Record<string, (entries: Entries, isSecure: boolean) => Entries> = {
  postgresql: (_, isSecure) => (isSecure ? { sslmode: 'verify-ca', sslrootcert: 'ca.crt' } : {}),
  cassandra: ({ host = '' }, isSecure) => ({ 'contact-points': host, ...(isSecure && { ssl: 'true' }) }),
  kafka: ({ host, port }) => ({ 'bootstrap-servers': `${host}:${port}` }),
  redis: ({ host = '', port, uri = '', username = 'default' }, isSecure) => ({
    // A single primary has the Service <name>-primary.
    ...(/^[^.]+-client\./.test(host) && { 'cluster.nodes': `${host}:${port}` }),
    ...(isSecure && { ssl: 'true' }),
    // Spring takes a user name only from the URL. It also overrides the application's own settings, so it is not always given.
    ...((isSecure || username !== 'default') && { url: uri }),
  }),
};

export const springEntries = ({ type }: Address, entries: Entries): Entries =>
  keysOf[type]?.(entries, 'ca.crt' in entries) ?? {};
