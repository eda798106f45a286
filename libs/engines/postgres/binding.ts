import type { BindingDialect } from '../../members/auth/binding.ts';

/** What Spring Cloud Bindings reads. */
export const binding: BindingDialect = {
  type: 'postgresql',
  keys: (entries) =>
    entries['type'] === 'postgresql' && 'ca.crt' in entries
      ? { sslmode: 'verify-ca', sslrootcert: 'ca.crt' }
      : {},
};
