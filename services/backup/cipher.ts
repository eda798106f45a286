import { encryptionKey } from '../../libs/members/backup/job.ts';
import { decrypting, encrypting, signing } from '../../libs/store/encryption.ts';
import type { Cipher } from './read-object.ts';

export function cipherOf(entries: Record<string, string>): Cipher {
  const key = entries[encryptionKey]?.trimEnd() ?? '';
  return {
    encrypt: () => encrypting(key),
    decrypt: () => decrypting(key),
    sign: (data) => signing(key, data),
  };
}
