import { script, withVariables } from '../../../sdk/internal/plan.ts';
import { loginOptions, loginSettings, parserSettings } from '../session-settings.ts';
import { guardMask, unguard } from '../user-code/guard.ts';
import { clearPasswords, refreshViews } from './mask-sql.ts';

const variables = {
  GUARD: guardMask,
  UNGUARD: unguard,
  CLEAR_PASSWORDS: clearPasswords,
  REFRESH_VIEWS: refreshViews,
  OWN_OPTIONS: loginOptions({
    ...loginSettings,
    ...parserSettings,
    default_transaction_read_only: 'off',
    lc_messages: 'C',
  }),
};

export const maskScript = withVariables(variables, script('libs/engines/postgres/pod/mask.sh'));
