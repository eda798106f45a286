import type { BindingDialect } from '../../members/auth/binding.ts';

/** What Spring Cloud Bindings reads. */
export const binding: BindingDialect = {
  keys: ({ host = '', port, uri = '', username = 'default', 'ca.crt': authority }) => ({
    // A single primary has the Service <name>-primary.
    ...(/^[^.]+-client\./.test(host) && { 'cluster.nodes': `${host}:${port}` }),
    ...(authority && { ssl: 'true' }),
    // Spring takes a user name only from the URL. That overrides the application's own settings, so it is not always given.
    ...((authority || username !== 'default') && { url: uri }),
  }),
};
