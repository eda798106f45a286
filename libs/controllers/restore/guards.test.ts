import { set, withheld } from '../../reconciler/testing/guards.ts';
import { replaced } from './replace.ts';

const asked = () => ({
  cluster: { name: 'db', replace: true },
  source: {
    kind: 'Shop',
    of: { uid: 'c' },
    origin: { to: { claim: { name: 'backups' } }, folder: 'f', image: 'quorate' },
  },
  target: { uid: 'c', mayEnd: true, serves: true },
});

/** Its first step is the pod that verifies the backup. */
function begins({ cluster, source, target }: ReturnType<typeof asked>): boolean {
  const facts = { namespace: 'default', resource: { name: 'back', uid: 'r' }, pods: { ok: true, value: [] } };
  const asking = { engine: 'restore', resource: { kind: 'Restore' } };
  const { steps } = replaced(
    { cluster } as never,
    facts as never,
    source as never,
    target as never,
    0,
    asking as never,
  );
  return steps.some(({ step }) => step === 'createPod');
}

withheld('a restore in place', asked, begins, {
  'the Restore does not ask to replace': (it) => set(it.cluster, { replace: false }),
  'the cluster has no PVCs to set aside': (it) => set(it.target, { mayEnd: false }),
  'a later Restore has run': (it) => set(it.target, { laterBackup: 'g' }),
  'the backup is of one member, and the cluster serves again': (it) => set(it.source, { member: 'db-1' }),
  'the cluster is a standby': (it) => set(it.target, { follows: true }),
});
