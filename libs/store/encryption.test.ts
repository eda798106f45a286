import assert from 'node:assert/strict';
import type { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { test } from 'node:test';
import { Decrypter, Encrypter, generateX25519Identity, identityToRecipient } from 'age-encryption';
import { type ErrorCode, isError } from '../errors/catalogue.ts';
import { decrypting, encrypting } from './encryption.ts';

const key = await generateX25519Identity();
const blockBytes = 64 << 10;

/** What comes out in the end, whatever pieces the input comes in. */
const through = (content: Uint8Array, turn: ReturnType<typeof encrypting>) =>
  pipeline(
    function* () {
      for (let start = 0; start < content.length; start += 50_001)
        yield content.subarray(start, start + 50_001);
    },
    turn,
    (source) => buffer(source as Readable),
  );

const encrypted = await through(Buffer.alloc(3 * blockBytes, 'data'), encrypting(key));
const refuses = (content: Buffer, code: ErrorCode, by = key) =>
  assert.rejects(through(content, decrypting(by)), (error) => isError(error, code));

test('age reads what is encrypted here, and the other way round', async () => {
  const [decrypter, encrypter] = [new Decrypter(), new Encrypter()];
  decrypter.addIdentity(key);
  encrypter.addRecipient(await identityToRecipient(key));
  for (const size of [0, 1, blockBytes - 1, blockBytes, blockBytes + 1, 5 * blockBytes]) {
    const content = Buffer.alloc(size, 'data');
    assert.ok(content.equals(await decrypter.decrypt(await through(content, encrypting(key)))), `${size}`);
    assert.ok(content.equals(await through(await encrypter.encrypt(content), decrypting(key))), `${size}`);
  }
});

test('a key may have the comments of age-keygen, and a mistyped one is rejected', () => {
  encrypting(`# created: 2026-12-17T03:00:00Z\n${key}\n`).destroy();
  const mistyped = key.replace(/.$/, (last) => (last === 'Q' ? 'P' : 'Q'));
  for (const wrong of ['', 'secret', mistyped])
    assert.throws(
      () => encrypting(wrong),
      (error) => isError(error, 'BACKUP_KEY_WRONG'),
    );
});

test('another key does not open it', async () => {
  await refuses(encrypted, 'BACKUP_KEY_WRONG', await generateX25519Identity());
});

test('what is cut off, changed or moved is noticed', async () => {
  const sealed = blockBytes + 16;
  const start = encrypted.length - 3 * sealed;
  const block = (number: number) =>
    encrypted.subarray(start + number * sealed, start + (number + 1) * sealed);
  const head = encrypted.subarray(0, start);
  for (const end of [0, 10, start - 1, start, start + 5, start + sealed, encrypted.length - 1])
    await refuses(encrypted.subarray(0, end), 'BACKUP_DAMAGED');
  await refuses(Buffer.concat([head, block(1), block(0), block(2)]), 'BACKUP_DAMAGED');
  await refuses(Buffer.concat([encrypted, Buffer.from('more')]), 'BACKUP_DAMAGED');
  const changed = Buffer.from(encrypted);
  changed[start + 100] = (changed[start + 100] ?? 0) ^ 1;
  await refuses(changed, 'BACKUP_DAMAGED');
});

test('what was encrypted with the age implementation of 69c6756e still opens', async () => {
  const itsKey = 'AGE-SECRET-KEY-1JFQNLF7E92GCRN55YYN9DEHWYUH5TLNYNL4W63RF6JJZUCYJYYYQSXARKD';
  const stored =
    'YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBia0RBZ1FIRWhvcXJpK2toTlhCRWUvb0h4Nmdsalp2ckNhK2RVN0lVT2pZCjl6VVUrYkdqSnd3N3pVRzRWTnpUZS9RQ0NoZ2FUYTBwVE9tK0NLYWsycjgKLS0tIExDSDU2RllCcVZHcTBibXBMckN4RTRObnduS3BSNGFTTDUyWGF0cUpWYzAKuVK1kQ0c923kDn2dfiA5vZso2LWEeuLcDOFB90DFwvVUPix/RVNV6Kjbv1AuzYf0';
  assert.equal(String(await through(Buffer.from(stored, 'base64'), decrypting(itsKey))), 'written by 0.2.0');
});

test('a source that fails is not reported as damage', async () => {
  const failing = async function* () {
    yield encrypted.subarray(0, 100_000);
    throw new Error('connection reset');
  };
  await assert.rejects(
    pipeline(failing, decrypting(key), (source) => buffer(source as Readable)),
    /connection reset/,
  );
});
