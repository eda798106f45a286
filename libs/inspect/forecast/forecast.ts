import { setImmediate } from 'node:timers/promises';
import { currentObject } from '../../compat/objects.ts';
import { presetReasons } from '../../controllers/preset/plan.ts';
import { QuorateError } from '../../errors/catalogue.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import { type ClusterKey, formatKey } from '../../kube/key.ts';
import type { Kube, ReadableKube } from '../../kube/kube.ts';
import { mergePatch } from '../../kube/merge-patch.ts';
import type { KubeObject } from '../../kube/object.ts';
import type { Facts, OwnedFact } from '../../members/facts/facts.ts';
import { commandAnnotations } from '../../members/state/commands.ts';
import { approveCommand, isPending, planHash, requiresApproval } from '../../reconciler/approval.ts';
import type { BlockedStatus } from '../../reconciler/blocked.ts';
import { withCommandsOf } from '../../reconciler/command-fields.ts';
import { completed } from '../../reconciler/completion.ts';
import type {
  Condition,
  Engine,
  FaultTolerance,
  Observed,
  Plan,
  Simulation,
} from '../../reconciler/contract.ts';
import { decide } from '../../reconciler/decide.ts';
import { type Forecast, forecast } from '../../reconciler/forecast.ts';
import { observeForForecast } from '../../reconciler/observe-for-forecast.ts';
import { exceededLimit } from '../../reconciler/spec-limits.ts';
import { type Difference, differences } from '../timeline/differences.ts';
import { doubtsAbout } from './doubts.ts';
import { dryRunsOn } from './dry-runs.ts';
import { tryEdit } from './edit.ts';
import { learnAbout, nothingLearnt } from './learn.ts';
import type { Companion, Manifest } from './manifest.ts';
import { unknownFieldsIn } from './misspelt.ts';
import { listing, type RelatedForecast, relatedForecast, tryRelated } from './related.ts';

/** What an edit would do, before it is applied. */
export interface EditForecast {
  key: string;
  edit: 'create' | 'change' | 'nothing' | 'delete';
  /** Between the old and new spec, both with defaults. */
  changes: Change[];
  /** Caveats of the forecast. */
  notes: string[];
  /** What the forecast had to assume, one sentence each. Absent if nothing. */
  unknown?: string[];
  forecast: Omit<Forecast, 'blocked'>;
  blocked: BlockedStatus | undefined;
  /** Absent for a deletion, and for a spec that is invalid. */
  approval?: { hash: string; isRequired: boolean; command: string; isPending?: true };
  /** The manifest's related objects. */
  related?: RelatedForecast[];
  /** Only for a deletion. */
  storage?: OwnedStorage;
}

export interface OwnedStorage {
  pvcs: string[];
  membersWithoutPvc: string[];
}

/** `field` is the path with dots, e.g. `spec.size`. */
export type Change = Difference & { field: string };

export interface ForecastContext {
  kube: ReadableKube;
  /** All its writes are dry runs. */
  dryKube: Kube;
  now: () => number;
  signal: AbortSignal;
  /** How much CPU time the simulation may take. The default is enough for a few hundred members. */
  maxCpuSeconds?: number;
}

/** Observes the cluster, then simulates it with the edited spec. Changes nothing. */
export async function forecastEdit(looking: ForecastContext, manifest: Manifest): Promise<EditForecast> {
  const { engine, key } = manifest;
  const unfit = exceededLimit(manifest.object['spec']);
  if (unfit) throw new QuorateError('SPEC_UNFIT', unfit);
  const type = resourceTypeOf(engine.resource);
  const stored = await looking.kube.get(type, key.namespace, key.name, looking.signal);
  const { resource: written, isTried } = await tryEdit(looking.dryKube, manifest, stored);
  const present = stored && (await completed(engine, { ...looking, key, resource: stored }));
  const resource = await completed(engine, { ...looking, key, resource: written });
  const changes = [
    ...differences(specOf(engine, present), specOf(engine, resource), ['spec']),
    ...differences(commandsOf(present), commandsOf(resource), ['metadata', 'annotations']),
  ];
  const edit = !present ? 'create' : changes.length > 0 ? 'change' : 'nothing';
  const empty = Object.entries(manifest.object['spec'] ?? {}).filter(
    ([field, value]) => value === null && Object(stored?.['spec'])[field] === undefined,
  );
  const notes = [
    ...(isTried ? [] : ['the API server has not validated the edit: RBAC forbids a dry run']),
    // An API server that was not asked has not refused them.
    ...unknownFieldsIn(engine.resource, manifest.object).map(
      ({ field, meant }) => `${field} is an unknown field${meant ? `. Did you mean ${meant}?` : ''}`,
    ),
    ...changes
      .filter(
        ({ path, before }) =>
          present && before === undefined && /^(class|storageClassName)$/.test(String(path.at(-1))),
      )
      .map(
        ({ path }) =>
          `removing ${path.join('.')} again moves no member back: name the previous StorageClass for that`,
      ),
    ...empty.map(
      ([field]) =>
        `spec.${field} has no value, so it is ignored. To enable it with its defaults, write "${field}: {}"`,
    ),
  ];
  const related = await tryRelated(looking, manifest);
  const { companions = [] } = manifest;
  return simulateEdit(looking, { engine, key, present, resource, edit, changes, notes, related, companions });
}

export async function forecastDeletion(
  looking: ForecastContext,
  engine: Engine,
  key: ClusterKey,
): Promise<EditForecast> {
  const type = resourceTypeOf(engine.resource);
  const present = await looking.kube.get(type, key.namespace, key.name, looking.signal);
  if (!present) throw new QuorateError('NOT_FOUND', `there is no ${formatKey(key)}`);
  const rest = { resource: undefined, edit: 'delete', changes: [], notes: [] } as const;
  return simulateEdit(looking, { engine, key, present, ...rest });
}

interface Edit {
  engine: Engine;
  key: ClusterKey;
  present: KubeObject | undefined;
  /** As edited. `undefined` for a deletion. */
  resource: KubeObject | undefined;
  edit: EditForecast['edit'];
  changes: readonly Difference[];
  notes: readonly string[];
  related?: KubeObject[];
  companions?: Companion[];
}

async function simulateEdit(looking: ForecastContext, edited: Edit): Promise<EditForecast> {
  const { now, signal } = looking;
  const { engine, key, present, resource, edit, changes, related = [], companions = [] } = edited;
  const kube = listing(looking.kube, related);
  const observed = resource && withCommandsOf(engine, resource, present);
  const { facts, objects } = await observeForForecast(
    engine,
    { key, kube, resource: observed, signal },
    present !== undefined,
  );
  const nowMs = now();
  const given = (of: KubeObject | undefined) => ({
    spec: of && (of['spec'] ?? {}),
    deleting: of?.metadata.deletionTimestamp !== undefined,
    facts,
    nowMs,
  });
  if (present && resource) checkReachable(present, decide(engine, given(present)).plan);
  const { spec, plan } = decide(engine, given(resource));
  const approval = resource &&
    plan.reason !== 'InvalidSpec' && { approval: approvalOf(engine, resource, facts) };
  if (plan.reason === presetReasons.taking) {
    const taken = mergePatch(resource, plan.steps[0]?.args) as KubeObject;
    const filled = await completed(engine, { kube, key, signal, resource: taken });
    const all = differences(specOf(engine, present), specOf(engine, filled), ['spec']);
    const notes = [...edited.notes, plan.message];
    return {
      ...(await simulateEdit(looking, { ...edited, resource: filled, changes: all, notes })),
      ...approval,
    };
  }
  let simulation: Simulation | undefined;
  const simulate = (observed: Observed) => {
    simulation = engine.simulate?.(observed);
    return simulation;
  };
  const isRefused = plan.reason === 'InvalidSpec' || plan.reason === presetReasons.refused;
  const [before, after] = [specOf(engine, present), specOf(engine, resource)];
  const { settings, missing, warnings, ...learnt } =
    spec === undefined || isRefused
      ? nothingLearnt
      : await learnAbout(looking, { engine, key, spec, facts, before, after, changes, companions });
  const { unknown: unanswered, ...dryRuns } = dryRunsOn(looking.dryKube, key.namespace, signal);
  const found = isRefused
    ? currentState(plan, engine.margin?.(facts))
    : await forecast(
        { ...engine, simulate },
        { spec, resource, facts, objects, nowMs, settings, missing, ...dryRuns },
        withinLimit(looking),
        present && changesVersion(changes) ? decide(engine, given(present)).spec : undefined,
      );
  if (!found) throw new QuorateError('PLAN_UNFORESEEN', plan.message);
  const { blocked, ...rest } = found;
  const recovery =
    plan.reason === 'FindingInitialData' && !Object(spec).source
      ? [
          'whether spec.backup.to has backups of a cluster of this name. If so, the cluster starts from the newest',
        ]
      : [];
  const unknown = [...learnt.unknown, ...unanswered(), ...recovery];
  const since = sinceWhen(present, found.reason);
  const away = found.margin?.away ?? [];
  const silent = `${away.join(', ')}: does not respond; the forecast assumes that it stays down`;
  return {
    key: formatKey(key),
    edit,
    changes: changes.map((change) => ({ ...change, field: change.path.join('.') })),
    notes: [
      ...edited.notes,
      ...warnings,
      ...doubtsAbout(before, after, found.marginAtEnd),
      ...(away.length > 0 ? [silent] : []),
    ],
    ...(unknown.length > 0 && { unknown }),
    forecast: rest,
    blocked: blocked && { ...blocked, since },
    ...approval,
    ...(related.length > 0 && { related: related.map((object) => relatedForecast(object, simulation)) }),
    ...(edit === 'delete' && ownedStorage(facts as Partial<Facts>)),
  };
}

function ownedStorage({ claims, pods }: Partial<Facts>): Pick<EditForecast, 'storage'> {
  if (!claims?.ok || !pods?.ok) return {};
  const ownNames = (objects: OwnedFact[]): string[] =>
    objects.flatMap(({ ownerUid, name }) => (ownerUid === null ? [] : name)).sort();
  const withoutPvc = pods.value.filter(({ claimName }) => claimName === null);
  return { storage: { pvcs: ownNames(claims.value), membersWithoutPvc: ownNames(withoutPvc) } };
}

/** A new version may rewrite the data, so that the former one cannot read it. */
const changesVersion = (changes: readonly Difference[]): boolean =>
  changes.some(({ path }) => /version$/i.test(String(path[1])));

/** Yields to the event loop between simulation ticks, and enforces the time limit. */
function withinLimit({ signal, maxCpuSeconds = 10 }: ForecastContext): () => Promise<void> {
  const before = process.threadCpuUsage();
  return async () => {
    await setImmediate(undefined, { signal });
    if (process.threadCpuUsage(before).user > maxCpuSeconds * 1e6)
      throw new QuorateError(
        'PLAN_UNFORESEEN',
        `it takes more than ${maxCpuSeconds} s to simulate; kubectl apply needs no plan`,
      );
  };
}

function approvalOf(
  engine: Engine,
  resource: KubeObject,
  facts: unknown,
): NonNullable<EditForecast['approval']> {
  const hash = planHash(engine, currentObject(resource), facts);
  return {
    hash,
    isRequired: requiresApproval(resource),
    command: approveCommand(engine, resource, hash),
    ...(isPending(engine, currentObject(resource)) && { isPending: true }),
  };
}

/** The forecast for a plan that never takes a step. */
function currentState(
  { reason, message, status, blocked }: Plan,
  margin: FaultTolerance | undefined,
): Forecast {
  return {
    margin,
    steps: [],
    end: 'blocked',
    reason,
    message,
    status,
    blocked,
    marginAtEnd: margin,
    simulatedMs: 0,
  };
}

/** The parsed spec with defaults, or the raw spec if it is invalid. */
function specOf({ resource: { spec } }: Engine, resource: KubeObject | undefined): unknown {
  if (!resource) return undefined;
  const read = spec.safeParse(resource['spec']);
  return read.success ? read.data : resource['spec'];
}

const commandsOf = (resource: KubeObject | undefined): object =>
  Object.fromEntries(
    Object.entries(resource?.metadata.annotations ?? {}).filter(([name]) =>
      Object.values<string>(commandAnnotations).includes(name),
    ),
  );

interface Status {
  conditions?: Condition[];
  blocked?: BlockedStatus;
}

const statusOf = (resource: KubeObject | undefined) => (resource?.['status'] ?? {}) as Status;

const conditionOf = (resource: KubeObject | undefined, type: string) =>
  statusOf(resource).conditions?.find((condition) => condition.type === type);

/** If the workers reach the members but this machine does not, the forecast would be a false outage. */
function checkReachable(present: KubeObject, { status }: Plan): void {
  const here = status?.conditions.find(({ type }) => type === 'Available');
  if (here?.status !== 'False' || conditionOf(present, 'Available')?.status !== 'True') return;
  throw new QuorateError(
    'PLAN_UNFORESEEN',
    `Quorate reports ${present.metadata.name} as available, but its members are unreachable from here`,
  );
}

function sinceWhen(present: KubeObject | undefined, reason: string): string {
  const condition = conditionOf(present, 'Blocked');
  const isSame = condition?.status === 'True' && condition.reason === reason;
  return (isSame && statusOf(present).blocked?.since) || 'once it is applied';
}
