import { parse } from 'yaml';
import { withWaiversOfSource } from '../../../libs/controllers/defaults/complete.ts';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import { selects } from '../../../libs/kube/label-selector.ts';
import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import { apiVersionOf, type KubeObject, resourceTypes } from '../../../libs/kube/object.ts';
import { carriedPolicy } from '../../../libs/members/adoption/routes.ts';
import { sourceSelector } from '../../../libs/members/adoption/workloads.ts';
import { dataOf } from '../../../libs/members/auth/password.ts';
import { nameProblem } from '../../../libs/members/names.ts';
import { type Adopt, consentFor } from '../../../libs/members/spec/adoption.ts';
import { amountOf } from '../../../libs/members/spec/quantity.ts';
import type { Given, Login, Survey, Surveying } from '../../../libs/reconciler/adoption.ts';
import type { SourceCheck, SourceLink } from '../../../libs/reconciler/source.ts';
import { takenProblems } from './guard.ts';
import { companionLogins, loginsFor, type NamedLogin } from './logins.ts';
import { listIn, type Place, referenceOf, refusal } from './place.ts';
import { type AdoptingSpec, ownDataProblems, type Rehearsal, rehearse } from './rehearsal.ts';
import type { Source } from './source.ts';
import { type Surroundings, stayingService, surroundingsOf } from './surroundings.ts';

/** What `quorate adopt` would do. It changes nothing. */

export interface Asked {
  name?: string;
  restartSource?: true;
  dump?: true;
  /** Each is PATH=VALUE, below `spec`. */
  set: string[];
}

export interface Proposal extends Surroundings {
  name: string;
  survey: Survey;
  /** The cluster is last. */
  manifest: KubeObject[];
  /** For passwords that are in no Secret yet. It is not printed. */
  secret: KubeObject | undefined;
  /** For a dump: the expected pause. */
  pauseSeconds: number | undefined;
  /** They are in the manifest too. */
  openings: Rehearsal['openings'];
  carried: string[];
}

/** A cautious rate for the dump, the load and the comparison together. */
export const dumpBytesPerSecond = 5 * 2 ** 20;

export async function propose(place: Place, source: Source, asked: Asked): Promise<Proposal> {
  const { engine, workload, port } = source;
  const { name = `${workload.metadata.name.slice(0, 40).replace(/-+$/, '')}-cluster` } = asked;
  const host = stayingService(name);
  await assertFree(place, source, name);
  const edits = asked.set.map(patchOf);
  const { source: named = {} } = patched({}, edits) as { source?: NamedLogin };
  const found = await surroundingsOf(place, source, name, named.secret ? [String(named.secret)] : []);
  const passwords = passwordsFor(source, `${name}-login`);
  const companion = source.companion && {
    logins: await companionLogins(place, source),
    serverFor: await source.companion.reach(source.pod.metadata.name),
  };
  const [survey, login] = await surveyOf(
    place,
    source,
    { ...asked, name, named, companion },
    passwords.secretOf,
  );
  const size = sizeFor(survey, found);
  const pauseSeconds = survey.whyDump ? 15 + Math.ceil(survey.dataBytes / dumpBytesPerSecond) : undefined;
  const adopt: Adopt = {
    workloads: found.workloads.map(referenceOf),
    services: found.services.map(({ metadata }) => metadata.name),
    method: survey.whyDump ? 'dump' : 'online',
    ...(pauseSeconds && { maxPause: `${Math.min(9999, Math.max(10, Math.ceil(pauseSeconds / 20)))}m` }),
    ...(survey.restarts && { restartSource: true }),
  };
  const own = survey.spec(size);
  const secret = login.password && passwords.secretOf(login.password);
  const ofSource = {
    ...{ host, port, username: login.username, secret: secret?.name, secretKey: secret?.key, adopt },
  };
  const { namespace } = place;
  const names = adopt.services.flatMap((each) =>
    ['', `.${namespace}`, `.${namespace}.svc`, `.${namespace}.svc.cluster.local`].map(
      (end) => `${each}${end}`,
    ),
  );
  const patches = [{ source: ofSource }, own['tls'] ? { tls: { names } } : {}];
  const objectOf = (apiVersion: string, kind: string, named: string, rest: object): KubeObject => ({
    ...{ apiVersion, kind, metadata: { name: named, namespace } },
    ...rest,
  });
  // The source must stay reachable while its readiness probe fails, and after its clients' Services have moved.
  const ports = source.companion
    ? [
        { name: 'source', port },
        { name: 'companion', port: source.companion.port },
      ]
    : [{ port }];
  const staying = { selector: sourceSelector(workload), publishNotReadyAddresses: true, ports };
  const stays = objectOf('v1', 'Service', host, { spec: staying });
  const { problems = [], lost = [], carried = [] } = survey;
  const draft = patched(own, [...patches, ...edits]);
  const invalid = problems.length > 0 ? problems : specProblems(source, draft);
  const rehearsed = (given: unknown) => rehearse(place, source, name, given as AdoptingSpec, [stays]);
  const first = invalid.length > 0 ? undefined : await rehearsed(draft);
  const networkPolicy = first && carriedPolicy(first.network);
  const spec = withWaiversOfSource(
    engine.resource,
    Object(patched(own, [...patches, { networkPolicy }, ...edits])),
  );
  const rehearsal = networkPolicy ? await rehearsed(spec) : first;
  const { openings = [], otherPods = [] } = rehearsal ?? {};
  const checked = rehearsal
    ? await check(
        place,
        source,
        {
          server: source.serverFor(login),
          companion: survey.companionLogin && companion?.serverFor(survey.companionLogin),
        },
        spec,
        size,
      )
    : { problems: invalid, skipped: [] };
  const manifest = [
    stays,
    ...openings.map(({ policy }) => policy),
    ...(survey.objects ?? []).map((each) => ({ ...each, metadata: { ...each.metadata, namespace } })),
    objectOf(apiVersionOf(resourceTypeOf(engine.resource)), engine.resource.kind, name, { spec }),
  ];
  const guarding = (rehearsal?.network.policies ?? []).filter(
    (each) => each.namespace === namespace && selects(each.podSelector, source.pod.metadata.labels),
  );
  const data = dataOf(passwords.entries);
  const when = (holds: unknown, text: string): string[] => (holds ? [text] : []);
  return {
    ...{ ...found, name, survey, manifest, pauseSeconds, openings },
    secret: Object.keys(data).length > 0 ? objectOf('v1', 'Secret', `${name}-login`, { data }) : undefined,
    problems: [
      ...found.problems,
      ...takenProblems([...found.workloads, ...found.services, ...found.kept], consentFor(engine.name, name)),
      ...(rehearsal?.problems ?? []),
      ...(await ownDataProblems(place, source, login, otherPods)),
      ...checked.problems,
    ],
    carried: [
      ...carried,
      ...when(
        adopt.services.length > 0,
        `the DNS names and addresses of these Services: ${adopt.services.join(', ')}`,
      ),
      ...when(
        networkPolicy && rehearsal?.network.ownPolicy,
        "the clients that NetworkPolicies admit to the source's port, as spec.networkPolicy",
      ),
    ],
    lost: [
      ...checked.skipped,
      ...lost,
      ...when(
        own['tls'],
        "the source's certificate: clients that verify it need the cluster's CA, or set spec.tls.secret",
      ),
      ...when(
        otherPods.length > 0,
        `the other pods, which must be replicas: ${otherPods.map((pod) => pod.name).join(', ')}`,
      ),
      ...found.lost,
      ...when(
        guarding.length > 0,
        `the other rules of ${guarding.map((each) => `networkpolicy/${each.name}`).join(', ')} for the source's pod: see spec.networkPolicy`,
      ),
      "the policies of a mesh or a network plugin, such as a CiliumNetworkPolicy, which are not checked: let them cover the cluster's pods",
      ...when(
        rehearsal?.isPartial,
        'the NetworkPolicies of other namespaces, which you may not list: Quorate checks them before the pause',
      ),
    ],
  };
}

const patched = (spec: object, patches: object[]): unknown =>
  patches.reduce((all: unknown, patch) => mergePatch(all, JSON.parse(JSON.stringify(patch))), spec);

function specProblems({ engine }: Source, spec: unknown): string[] {
  const { error, data } = engine.resource.spec.safeParse(spec);
  if (error) return error.issues.map(({ path, message }) => `spec.${path.join('.')}: ${message}`);
  return (data as Partial<AdoptingSpec>).source?.adopt ? [] : ['spec.source.adopt: must be set'];
}

async function assertFree(place: Place, { engine }: Source, name: string): Promise<void> {
  const isLong = consentFor(engine.name, name).length > 63;
  const problem = nameProblem(name, ['primary']) ?? (isLong ? `"${name}" is too long` : undefined);
  if (problem) throw refusal(`${problem}. Choose another with --name`);
  const own = RegExp(`^${name}(-(client|primary|replica))?$`);
  const taken =
    (await listIn(place, resourceTypes.service)).find(({ metadata }) => own.test(metadata.name)) ??
    (await place.kube.get(resourceTypeOf(engine.resource), place.namespace, name));
  if (taken) throw refusal(`${referenceOf(taken)} exists. Choose another name for the cluster with --name`);
}

function passwordsFor({ container }: Source, name: string) {
  const entries: Record<string, string> = {};
  function secretOf({ text, secret }: Given): { name: string; key: string } {
    const found = secret ?? container.secrets.find((each) => each.text === text)?.secret;
    if (found) return found;
    const keys = Object.keys(entries);
    const key =
      keys.find((each) => entries[each] === text) ??
      `password${keys.length === 0 ? '' : `-${keys.length + 1}`}`;
    entries[key] = text;
    return { name, key };
  }
  return { entries, secretOf };
}

async function surveyOf(
  place: Place,
  source: Source,
  {
    name,
    restartSource,
    dump,
    named,
    companion,
  }: Asked & Pick<Surveying, 'name' | 'companion'> & { named: NamedLogin },
  secretOf: (password: Given) => { name: string; key: string },
): Promise<[Survey, Login]> {
  const [{ signal }, { adoption, container, serverFor, workload }] = [place, source];
  for (const login of await loginsFor(place, source, named)) {
    const asked = { mayRestart: restartSource === true, wantsDump: dump === true };
    const survey = await adoption.survey({
      ...asked,
      server: serverFor(login),
      login,
      container,
      companion,
      name,
      secretOf,
      signal,
    });
    if (survey) return [survey, login];
  }
  throw refusal(
    `the server refuses an administrator's login with ${named.secret ? `the Secret ${named.secret}` : `each password that the pod of ${referenceOf(workload)} gets`}. Name the login with --set source.secret=NAME --set source.secretKey=KEY, and --set source.username=USER if it has another user`,
  );
}

/** As large as the source's PVCs, and with room for the log of the copy. */
function sizeFor({ dataBytes }: Survey, { kept }: Surroundings): string {
  const sizes = kept.map(
    ({ spec }) =>
      amountOf(
        (spec as { resources?: { requests?: { storage?: string } } })?.resources?.requests?.storage ?? '',
      ) ?? 0,
  );
  return `${Math.ceil(Math.max(1, 3 * dataBytes, ...sizes) / 2 ** 30)}Gi`;
}

function patchOf(assignment: string): object {
  const [, path, value = ''] = /^(?:spec\.)?([\w-]+(?:\.[\w-]+)*)=(.*)$/s.exec(assignment) ?? [];
  if (!path) throw refusal(`--set ${assignment}: use PATH=VALUE, e.g. storage.size=20Gi`);
  // YAML would read the version 17.10 as 17.1.
  const parsed: unknown = /^\d+\.\d+$/.test(value) ? value : parse(value);
  return path.split('.').reduceRight((inner: unknown, field) => ({ [field]: inner }), parsed) as object;
}

/** The check that the source pod repeats. */
async function check(
  { signal }: Place,
  source: Source,
  servers: Pick<SourceLink, 'server' | 'companion'>,
  given: unknown,
  size: string,
): Promise<SourceCheck> {
  const { engine, driver, adoption } = source;
  const spec = engine.resource.spec.parse(given) as AdoptingSpec & { version: string };
  const { method, restartSource: mayRestart = false } = spec.source.adopt;
  const session = driver.open({
    ...{
      ...servers,
      isStandby: false,
      id: '00000000',
      version: spec.version,
      roomBytes: amountOf(size),
    },
    ...{
      adoption: { isDump: method === 'dump', mayRestart },
      settings: adoption.settings?.(spec as never) ?? {},
    },
    ...{ order: () => ({ members: [] }), access: () => ({ signal }), progress: () => undefined, signal },
  });
  return session.check();
}
