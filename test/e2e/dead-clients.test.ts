import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { installFromDebian } from '../support/install.ts';
import { openStage } from './stage.ts';

// This downloads the servers, which the new network namespace could not.
await openStage();

test('servers drop dead clients', {
  skip: process.getuid?.() !== 0 && 'it needs root',
  timeout: 1_200_000,
}, async () => {
  await installFromDebian('nft', 'nftables');
  await installFromDebian('ip', 'iproute2');
  const { PATH, HOME, LIFE } = process.env;
  const command = [
    process.execPath,
    '--test-reporter=spec',
    join(import.meta.dirname, 'sessions/dead-clients.ts'),
  ];
  execFileSync('unshare', ['--net', ...command], { env: { PATH, HOME, LIFE }, stdio: ['ignore', 2, 2] });
});
