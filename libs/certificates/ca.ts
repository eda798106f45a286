import { createPrivateKey, createPublicKey, randomBytes, webcrypto } from 'node:crypto';
import { isIP } from 'node:net';

/** Issues certificates. All strings are PEM. */

export interface Identity {
  certificate: string;
  key: string;
}

export interface Validity {
  notBefore: Date;
  notAfter: Date;
}

export interface Wanted {
  commonName: string;
  usages: ('server' | 'client')[];
  /** The subject alternative names: DNS names, wildcards or IP addresses. */
  names: string[];
}

export interface Ca extends Identity {
  /** The validity defaults to the CA's. */
  issue(wanted: Wanted, validity?: Validity): Promise<Identity>;
}

const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const yearMs = 365 * 24 * 3_600_000;

/** Allows for clock skew. */
export const yearFrom = (now: Date): Validity => ({
  notBefore: new Date(now.getTime() - 60_000),
  notAfter: new Date(now.getTime() + yearMs),
});

/**
 * Creates a CA. With the key and name of an existing CA it renews that one, and certificates of either verify against
 * both.
 */
export async function createCa(commonName: string, validity: Validity, key?: string): Promise<Ca> {
  const x509 = await openLibrary();
  const keys = key === undefined ? await newKeys() : await keysOf(key);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    ...validity,
    serialNumber: newSerial(),
    name: `CN=${commonName}`,
    keys,
    signingAlgorithm: algorithm,
    extensions: [
      new x509.BasicConstraintsExtension(true, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.cRLSign, true),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  });
  return caOf({ certificate: certificate.toString('pem'), key: await pemOf(keys.privateKey) });
}

/** Loads an existing CA. */
export async function caOf(identity: Identity): Promise<Ca> {
  const x509 = await openLibrary();
  const own = new x509.X509Certificate(identity.certificate);
  const ownKeys = await keysOf(identity.key);
  return {
    ...identity,
    async issue({ commonName, usages, names }, validity = own) {
      const keys = await newKeys();
      const { notBefore, notAfter } = validity;
      const alternatives = new x509.SubjectAlternativeNameExtension(
        names.map((value) => ({ type: isIP(value) === 0 ? 'dns' : 'ip', value })),
      );
      const certificate = await x509.X509CertificateGenerator.create({
        notBefore,
        notAfter,
        serialNumber: newSerial(),
        subject: `CN=${commonName}`,
        issuer: own.subject,
        publicKey: keys.publicKey,
        signingKey: ownKeys.privateKey,
        signingAlgorithm: algorithm,
        extensions: [
          new x509.ExtendedKeyUsageExtension(usages.map((usage) => x509.ExtendedKeyUsage[`${usage}Auth`])),
          // Java refuses an empty list.
          ...(names.length > 0 ? [alternatives] : []),
          await x509.AuthorityKeyIdentifierExtension.create(ownKeys.publicKey),
        ],
      });
      return { certificate: certificate.toString('pem'), key: await pemOf(keys.privateKey) };
    },
  };
}

/** A new CA and a server certificate for 127.0.0.1 and localhost, both valid for a year. */
export async function createLocalServer(now: Date): Promise<Identity & { authority: string }> {
  const authority = await createCa('quorate-sandbox', yearFrom(now));
  const names = ['localhost', '127.0.0.1'];
  const wanted: Wanted = { commonName: 'quorate-sandbox-api', usages: ['server'], names };
  const issued = await authority.issue(wanted);
  return { authority: authority.certificate, ...issued };
}

/** Loaded on first use, to save memory. package.json also lists its peer dependencies, @peculiar/asn1-schema and asn1js. */
async function openLibrary() {
  // The library needs this to be loaded before it.
  await import('reflect-metadata');
  const x509 = await import('@peculiar/x509');
  x509.cryptoProvider.set(webcrypto);
  return x509;
}

/** Positive, and never the same twice. */
const newSerial = (): string => `01${randomBytes(15).toString('hex')}`;

async function pemOf(privateKey: webcrypto.CryptoKey): Promise<string> {
  const key = Buffer.from(await webcrypto.subtle.exportKey('pkcs8', privateKey)).toString('base64');
  return `-----BEGIN PRIVATE KEY-----\n${key.replace(/.{64}/g, '$&\n')}\n-----END PRIVATE KEY-----\n`;
}

function newKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
}

/** The key pair of a PEM private key. */
async function keysOf(pem: string): Promise<webcrypto.CryptoKeyPair> {
  const privateKey = createPrivateKey(pem);
  const pkcs8 = privateKey.export({ format: 'der', type: 'pkcs8' });
  const spki = createPublicKey(pem).export({ format: 'der', type: 'spki' });
  return {
    privateKey: await webcrypto.subtle.importKey('pkcs8', pkcs8, algorithm, true, ['sign']),
    publicKey: await webcrypto.subtle.importKey('spki', spki, algorithm, true, ['verify']),
  };
}
