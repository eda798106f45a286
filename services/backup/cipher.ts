import { encryptionKey } from '../../libs/members/backup/job.ts';
import { decrypting, encrypting } from '../../libs/store/encryption.ts';
import type { Cipher } from './read.ts';

export function cipherOf(entries: Record<string, string>): Cipher {
  const key = entries[encryptionKey]?.trimEnd() ?? '';
  return { encrypt: () => encrypting(key), decrypt: () => decrypting(key) };
}
