import type { ConnectionOptions } from 'node:tls';
import type { SourceServer } from '../../reconciler/source.ts';

/** Node's options for `spec.source.tlsMode`. */
export const sourceTls = ({
  authority,
  mode = 'verify-full',
}: NonNullable<SourceServer['tls']>): ConnectionOptions => ({
  ...(authority && { ca: authority }),
  ...(mode !== 'verify-full' && { checkServerIdentity: () => undefined }),
  rejectUnauthorized: mode !== 'require',
});
