import type { BindingDialect } from '../../members/auth/binding.ts';

/** All users are in the database "app". Spring Cloud Bindings needs no more than the URI. */
export const binding: BindingDialect = {
  loginOption: 'authSource',
};
