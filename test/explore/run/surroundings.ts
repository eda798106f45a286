import { randomBytes } from 'node:crypto';
import { createCa, yearFrom } from '../../../libs/certificates/ca.ts';
import { type ResourceType, resourceTypes } from '../../../libs/kube/object.ts';
import { shareCpuEvenly } from '../../e2e/lifecycles/cpu-share.ts';
import { stageAt } from '../../e2e/stage.ts';
import type { Cluster } from './cluster.ts';

/** The cluster that a backup is restored into. */
export const copyName = 'copy';

/** The objects that a user has beside a cluster, and that edits name. */
export interface Surroundings {
  setSecret(name: string, entries: Record<string, string>): Promise<unknown>;
  setPassword(secret: string): Promise<unknown>;
  /** Into the Secret `own-tls`. It is valid for a year by default. */
  issueCertificate(validMs?: number): Promise<unknown>;
}

export async function createSurroundings(
  { name, namespace, kube, engine, place }: Cluster,
  isBackupVolumeShared: boolean,
): Promise<Surroundings> {
  const apply = (type: ResourceType, object: string, fields: object) =>
    kube.apply(type, { apiVersion: 'v1', kind: type.kind, metadata: { name: object, namespace }, ...fields });
  const ca = await createCa('own', yearFrom(new Date()));
  const surroundings: Surroundings = {
    setSecret: (secret, entries) =>
      apply(resourceTypes.secret, secret, {
        data: Object.fromEntries(Object.entries(entries).map(([key, value]) => [key, btoa(value)])),
      }),
    // It must stay text in SQL, shells, URIs and config files.
    setPassword: (secret) =>
      surroundings.setSecret(secret, { password: `it's\\ $"${randomBytes(8).toString('hex')}` }),
    async issueCertificate(validMs) {
      const names = ['*', name, copyName, `*.${name}`, `*.${copyName}`].map(
        (each) => `${each}.${namespace}.svc`,
      );
      const validity = {
        ...yearFrom(new Date()),
        ...(validMs && { notAfter: new Date(Date.now() + validMs) }),
      };
      const { certificate, key } = await ca.issue(
        { commonName: `${name}-tls`, usages: ['server', 'client'], names },
        validity,
      );
      return surroundings.setSecret('own-tls', {
        'ca.crt': ca.certificate,
        'tls.crt': certificate,
        'tls.key': key,
      });
    },
  };
  const myCnf = (settings: object) =>
    ['[mysqld]', ...Object.entries(settings).map((entry) => entry.join('=')), ''].join('\n');
  await Promise.all([
    shareCpuEvenly(stageAt(place)),
    surroundings.issueCertificate(),
    ...['own-password', 'other-password'].map(surroundings.setPassword),
    surroundings.setSecret('init-sql', { 'first.sql': 'SELECT 1' }),
    ...Object.entries(engine.configMaps ?? {}).map(([each, settings]) =>
      apply(resourceTypes.configMap, each, { data: { 'my.cnf': myCnf(settings) } }),
    ),
    apply(resourceTypes.claim, 'backups', {
      spec: {
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '2Gi' } },
        ...(isBackupVolumeShared && { storageClassName: 'network', accessModes: ['ReadWriteMany'] }),
      },
    }),
  ]);
  return surroundings;
}
