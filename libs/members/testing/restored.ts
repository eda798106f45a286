import { formatOrigin, type Origin, originAnnotation } from '../backup/origin.ts';

export const origin: Origin = {
  to: { claim: { name: 'backups' } },
  restore: 'restored',
  askedAtMs: 0,
  folder: 'of/before',
  isEncrypted: false,
  image: 'quorate:1',
};

/** The annotations of a cluster that is restored from that backup. */
export const restoredFrom = { [originAnnotation]: formatOrigin(origin) };
