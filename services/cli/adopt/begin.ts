import type { Command } from 'commander';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { type Adopt, consentFor } from '../../../libs/members/adoption/spec.ts';
import { exitCodes } from '../daily/run.ts';
import { isConfirmed } from '../source/confirm.ts';
import { askedSourceOf, sourceStateOf } from '../source/operations.ts';
import { type Adopter, findAdopter, followAdoption } from './adopter.ts';
import { guard, listGuarded, typeOf } from './guard.ts';
import { type Place, referenceOf, refusal } from './place.ts';
import { type Asked, propose } from './proposal.ts';
import { reachSource } from './source.ts';
import { surroundingsOf } from './surroundings.ts';
import { proposalText } from './text.ts';

/** `quorate adopt`: proposes a manifest and applies it, or goes on with one that is applied. */

export interface AdoptOptions extends Asked {
  engine?: string;
  dryRun?: true;
  wait: boolean;
}

/** Returns the exit code. */
export async function adopt(
  place: Place,
  reference: string,
  options: AdoptOptions,
  command: Command,
): Promise<number> {
  const found = await findAdopter(place, reference);
  // The tunnel to the source is not needed while Quorate works.
  const reading = new AbortController();
  const reader = { ...place, signal: AbortSignal.any([place.signal, reading.signal]) };
  const adopter = await (found
    ? resume(reader, found, options, command)
    : begin(reader, reference, options, command)
  ).finally(() => reading.abort());
  if (typeof adopter === 'number') return adopter;
  if (options.wait) return followAdoption(place, adopter);
  place.screen.line(`Requested. To follow it: quorate adopt ${reference} -n ${place.namespace}`);
  return exitCodes.done;
}

function declined({ screen }: Place): number {
  screen.line('Nothing was changed.');
  return exitCodes.failed;
}

async function begin(
  place: Place,
  reference: string,
  options: AdoptOptions,
  command: Command,
): Promise<Adopter | number> {
  const { kube, screen } = place;
  const source = await reachSource(place, reference, options.engine);
  const proposal = await propose(place, source, options);
  const { name, manifest, secret, workloads, services, kept, problems } = proposal;
  const [{ engine }, consent] = [source, consentFor(source.engine.name, name)];
  screen.line(proposalText(proposal, consent));
  if (problems.length > 0) return exitCodes.failed;
  if (options.dryRun) return exitCodes.done;
  const [type, cluster] = [resourceTypeOf(engine.resource), manifest.at(-1) as KubeObject];
  await kube.dryRunCreate(type, cluster);
  const others = [...(secret ? [secret] : []), ...manifest.slice(0, -1)];
  for (const object of others) await assertOwn(place, object);
  if (!(await isConfirmed(command, `Adopt ${reference} into ${name}?`, undefined))) return declined(place);
  await guard(place, [...workloads, ...services, ...kept], consent);
  for (const object of others) await kube.apply(typeOf(object), object);
  const resource = await kube.create(type, cluster);
  screen.line(`Created ${referenceOf(resource)}. Ctrl-C stops only the output.`);
  return { engine, resource, adopt: askedSourceOf(resource)?.adopt as Adopt };
}

/** An interrupted command, or an earlier adoption, may have made it. */
async function assertOwn({ kube, namespace }: Place, object: KubeObject): Promise<void> {
  const present = await kube.get(typeOf(object), namespace, object.metadata.name);
  const managers = (present?.metadata.managedFields ?? []) as { manager?: string; operation?: string }[];
  if (present && !managers.some(({ manager, operation }) => manager === 'quorate' && operation === 'Apply'))
    throw refusal(
      `${referenceOf(object)} exists. Delete it, or choose another name for the cluster with --name`,
    );
}

/** The manifest came by GitOps, or from an earlier run. Helm may have written new revisions since. */
async function resume(
  place: Place,
  adopter: Adopter,
  options: AdoptOptions,
  command: Command,
): Promise<Adopter | number> {
  const { engine, resource, adopt: asked } = adopter;
  const { name } = resource.metadata;
  const [[reference = ''], consent] = [asked.workloads, consentFor(engine.name, name)];
  place.screen.line(`${referenceOf(resource)} adopts ${reference}.`);
  if (options.dryRun) return exitCodes.done;
  const guarded = await listGuarded(place, consent);
  const named = [...asked.workloads, ...asked.services.map((each) => `service/${each}`)];
  const lacking = named.filter((each) => !guarded.map(referenceOf).includes(each));
  // After the check, a missing label means that its owner has taken the consent back.
  if (lacking.length === 0 || sourceStateOf(resource)) {
    await guard(place, guarded, consent);
    return adopter;
  }
  const source = await reachSource(place, reference, engine.name);
  const { workloads, services, kept } = await surroundingsOf(place, source, name);
  const objects = [
    ...[...workloads, ...services].filter((each) => named.includes(referenceOf(each))),
    ...kept,
  ];
  const question = `Let ${name} take over ${objects.map(referenceOf).join(', ')}?`;
  if (!(await isConfirmed(command, question, undefined))) return declined(place);
  await guard(place, objects, consent);
  return adopter;
}
