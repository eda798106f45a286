import type { BindingDialect } from '../../members/auth/binding.ts';

/** What Spring Cloud Bindings reads. */
export const binding: BindingDialect = {
  keys: ({ host = '', 'ca.crt': authority }) => ({
    'contact-points': host,
    ...(authority && { ssl: 'true' }),
  }),
};
