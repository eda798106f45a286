import { parse } from 'yaml';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import { apiVersionOf, type KubeObject, resourceTypes } from '../../../libs/kube/object.ts';
import { type Adopt, consentFor } from '../../../libs/members/adoption/spec.ts';
import { sourceSelector } from '../../../libs/members/adoption/workloads.ts';
import { dataOf } from '../../../libs/members/auth/password.ts';
import { nameProblem } from '../../../libs/members/names.ts';
import { amountOf } from '../../../libs/members/spec/quantity.ts';
import type { Given, Login, Survey } from '../../../libs/reconciler/adoption.ts';
import type { SourceCheck } from '../../../libs/reconciler/source.ts';
import { listIn, type Place, referenceOf, refusal } from './place.ts';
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
}

/** A cautious rate for the dump, the load and the comparison together. */
export const dumpBytesPerSecond = 5 * 2 ** 20;

export async function propose(place: Place, source: Source, asked: Asked): Promise<Proposal> {
  const { engine, workload, port } = source;
  const { name = `${workload.metadata.name.slice(0, 40).replace(/-+$/, '')}-cluster` } = asked;
  const host = stayingService(name);
  await assertFree(place, source, name);
  const found = await surroundingsOf(place, source, name);
  const passwords = passwordsFor(source, `${name}-login`);
  const [survey, login] = await surveyOf(place, source, { ...asked, name }, passwords.secretOf);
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
  const patches = [{ source: ofSource }, own['tls'] ? { tls: { names } } : {}, ...asked.set.map(patchOf)];
  const spec: unknown = patches.reduce(
    (all, patch) => mergePatch(all, JSON.parse(JSON.stringify(patch))),
    own as unknown,
  );
  const objectOf = (apiVersion: string, kind: string, named: string, rest: object): KubeObject => ({
    ...{ apiVersion, kind, metadata: { name: named, namespace } },
    ...rest,
  });
  // The source must stay reachable while its readiness probe fails, and after its clients' Services have moved.
  const staying = { selector: sourceSelector(workload), publishNotReadyAddresses: true, ports: [{ port }] };
  const manifest = [
    objectOf('v1', 'Service', host, { spec: staying }),
    ...(survey.objects ?? []).map((each) => ({ ...each, metadata: { ...each.metadata, namespace } })),
    objectOf(apiVersionOf(resourceTypeOf(engine.resource)), engine.resource.kind, name, { spec }),
  ];
  const { problems = [], lost = [] } = survey;
  const checked =
    problems.length > 0 ? { problems, skipped: [] } : await check(place, source, login, spec, size);
  const data = dataOf(passwords.entries);
  return {
    ...{ ...found, name, survey, manifest, pauseSeconds },
    secret: Object.keys(data).length > 0 ? objectOf('v1', 'Secret', `${name}-login`, { data }) : undefined,
    problems: [...found.problems, ...checked.problems],
    lost: [
      ...checked.skipped,
      ...lost,
      ...(own['tls']
        ? ["the source's certificate: clients that verify it need the cluster's CA, or set spec.tls.secret"]
        : []),
      ...found.lost,
    ],
  };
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
  { signal }: Place,
  { adoption, container, serverFor, workload }: Source,
  { name, restartSource, dump }: Asked & { name: string },
  secretOf: (password: Given) => { name: string; key: string },
): Promise<[Survey, Login]> {
  for (const login of await adoption.logins(container)) {
    const asked = { mayRestart: restartSource === true, wantsDump: dump === true };
    const survey = await adoption.survey({
      ...asked,
      server: serverFor(login),
      login,
      container,
      name,
      secretOf,
      signal,
    });
    if (survey) return [survey, login];
  }
  throw refusal(
    `the server refuses each administrator's login that the pod of ${referenceOf(workload)} names. Correct its Secret, or write the manifest yourself: see docs/operations/adopt.md`,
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
  login: Login,
  given: unknown,
  size: string,
): Promise<SourceCheck> {
  const { engine, driver, adoption, serverFor } = source;
  const parsed = engine.resource.spec.safeParse(given);
  if (!parsed.success)
    return {
      problems: parsed.error.issues.map(({ path, message }) => `spec.${path.join('.')}: ${message}`),
      skipped: [],
    };
  const spec = parsed.data as { version: string; source: { adopt: Adopt } };
  const { method, restartSource: mayRestart = false } = spec.source.adopt;
  const session = driver.open({
    ...{
      server: serverFor(login),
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
