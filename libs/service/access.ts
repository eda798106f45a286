import { readFileSync } from 'node:fs';
import type { z } from 'zod';
import type { natsSettings, redisSettings } from './config.ts';

/** A server's address and credentials. Files are reread on every connect. */
export interface ServerAccess {
  /** May hold a user and a password; for NATS there may be several, separated by commas. */
  url: string;
  user?: string | undefined;
  password?: string | undefined;
  token?: string | undefined;
  /** A JWT and the seed to sign with, as NATS' own tools write them. */
  credentialsPath?: string | undefined;
  /** The CA bundle, in PEM. */
  authorityPath?: string | undefined;
  /** The client certificate and key, in PEM. */
  certificatePath?: string | undefined;
  keyPath?: string | undefined;
}

const passwordIn = (path: string | undefined): string | undefined =>
  path && readFileSync(path, 'utf8').trimEnd();

export function natsAccess(config: z.infer<typeof natsSettings>): ServerAccess {
  return {
    url: config.NATS_URL,
    user: config.NATS_USER,
    password: config.NATS_PASSWORD ?? passwordIn(config.NATS_PASSWORD_FILE),
    token: config.NATS_TOKEN,
    credentialsPath: config.NATS_CREDS,
    authorityPath: config.NATS_CA,
    certificatePath: config.NATS_CERT,
    keyPath: config.NATS_KEY,
  };
}

export function redisAccess(config: z.infer<typeof redisSettings>): ServerAccess {
  return {
    url: config.REDIS_URL,
    user: config.REDIS_USERNAME,
    password: config.REDIS_PASSWORD ?? passwordIn(config.REDIS_PASSWORD_FILE),
    authorityPath: config.REDIS_CA,
    certificatePath: config.REDIS_CERT,
    keyPath: config.REDIS_KEY,
  };
}

/** The URLs without credentials. */
export function shownUrl(url: string): string {
  return url
    .split(',')
    .map((each) => each.trim().replace(/\/\/.*@/, '//'))
    .join(',');
}
