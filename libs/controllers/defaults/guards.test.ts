import { protections } from '../../members/spec/protections.ts';
import type { Planner } from '../../reconciler/decide.ts';
import { set, withheld } from '../../reconciler/testing/guards.ts';
import { type ClusterDefaults, choicesIn, fill, ownFields, valuesFor } from './complete.ts';
import { afterDefaults } from './plan.ts';

/** What keeps the defaults from locking out a running cluster's clients, and from leaving a new cluster open. */

type Fields = Record<string, unknown>;

const all = [protections.login, protections.encryption];

const given = (spec: Fields, defaults: Partial<ClusterDefaults> = {}) => ({
  spec,
  off: [] as string[],
  filled: {} as Fields,
  applied: [] as string[],
  ...structuredClone(defaults),
});

type Scene = ReturnType<typeof given>;

const completed = (scene: Scene): Fields => fill(all, scene.spec, scene, undefined).spec;

const own = (scene: Scene): Fields =>
  ownFields(all, scene.spec, scene, (path) => scene.applied.includes(path.join('.')));

withheld(
  'turning TLS on',
  () => given({}),
  (it) => completed(it)['tls'],
  {
    'the cluster runs without it': (it) => it.off.push('tls'),
    'the spec waives it': (it) => set(it.spec, { allowUnencrypted: true }),
  },
);

withheld(
  'a waiver',
  () => given({}, { off: ['tls'] }),
  (it) => completed(it)['allowUnencrypted'],
  {
    'the spec asks for the protection': (it) => set(it.spec, { tls: {} }),
    'the spec sets the waiver to false': (it) => set(it.spec, { allowUnencrypted: false }),
  },
);

withheld(
  'refusing plaintext',
  () => given({}),
  (it) => !Object(completed(it)['tls']).allowPlaintext,
  {
    'Quorate has admitted it before': (it) => set(it.filled, { tls: { allowPlaintext: true } }),
    'the PVCs record that it was admitted': (it) => set(it.filled, valuesFor(all, { tlsOnly: false })),
  },
);

const filledIn = (tls: object) => (): Scene => given({ tls }, { filled: { tls } });

withheld('replacing a field', filledIn({}), (it) => own(it)['tls'] === undefined, {
  'the user has changed it': (it) => set(it.spec, { tls: { names: ['db.example.com'] } }),
  'the manifest has it': (it) => it.applied.push('tls'),
});

withheld(
  "keeping Quorate's plaintext",
  filledIn({ allowPlaintext: true }),
  (it) => Object(completed({ ...it, spec: own(it) })['tls']).allowPlaintext,
  { 'the manifest has tls without it': (it) => it.applied.push('tls') },
);

withheld(
  'recording TLS as on',
  () => given({}),
  (it) => choicesIn(all, it.spec, it.off)['tls'],
  {
    'the cluster lacks it': (it) => it.off.push('tls'),
    'it is waived': (it) => set(it.spec, { allowUnencrypted: true }),
  },
);

const starting = {
  name: 'shop',
  resource: { protections: [protections.volumes] },
  plan: () => ({ reason: 'NotBegun', steps: [{ step: 'createPod' }], status: { conditions: [] } }),
} as unknown as Planner;

withheld(
  'a start',
  () => ({ unstated: [] as string[] }),
  (facts) => afterDefaults(starting).plan({}, facts, 0).steps.length > 0,
  { 'a choice without a default is open': (facts) => facts.unstated.push('volumes') },
);
