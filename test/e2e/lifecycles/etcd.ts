import assert from 'node:assert/strict';
import { connectEtcd } from '../../../libs/engines/etcd/client/client.ts';
import { newerVersion, olderVersion } from '../../support/etcd-versions.ts';
import { canaryEnvironment } from '../canary.ts';
import type { Lifecycle } from './lifecycle.ts';

const quotaBytes = 2 ** 30;

/** etcd.test.ts covers etcd-specific behaviour. */
export const etcdLifecycle: Lifecycle = {
  engine: 'etcd',
  spec: {
    size: 3,
    version: olderVersion,
    pod: {
      etcdEnv: canaryEnvironment,
      persistentVolumeClaimSpec: { resources: { requests: { storage: '1Gi' } } },
    },
  },
  members: 3,
  growth: { spec: { size: 5 }, members: 5, back: { size: 3 } },
  copy: { spec: { size: 1 }, members: 1 },
  upgrade: { spec: { version: newerVersion }, version: newerVersion },
  configChange: {
    config: { 'quota-backend-bytes': quotaBytes },
    async isIn(endpoint) {
      const answer = await fetch(`http://${endpoint}/metrics`, { signal: AbortSignal.timeout(3000) });
      const [, bytes] = /^etcd_server_quota_backend_bytes (.+)$/m.exec(await answer.text()) ?? [];
      return Number(bytes) === quotaBytes;
    },
  },
  port: 2379,
  hasTls: true,
  connect: (endpoint, { timeoutMs, tls, password }) =>
    connectEtcd(endpoint, {
      timeoutMs,
      tls: tls && { ...tls, certificate: '', key: '' },
      login:
        password === undefined ? undefined : { user: 'root', password, tokens: new Map(), member: endpoint },
    }),
  leader: 'leader',
  also: {
    // The newer version logs its settings at startup.
    async 'it is upgraded, one member after another'({ seen, leader }) {
      const log = await seen.stage.kubectl('logs', leader(), '--limit-bytes=200000');
      assert.match(log, /"auto-compaction-mode":"periodic","auto-compaction-retention":"24h0m0s"/);
    },
  },
};
