import assert from 'node:assert/strict';
import { type KubeObject, labels } from '../../../libs/kube/object.ts';
import { parseMemberTls, tlsAnnotation } from '../../../libs/members/tls/certificates.ts';
import { modeOf, onlyTls } from '../../../libs/members/tls/modes.ts';
import { namesOf } from '../look.ts';
import { conditionOf } from '../stage.ts';
import { type RunningCluster, uidsOf } from './running-cluster.ts';

const isKept = ({ metadata }: KubeObject) => metadata.labels?.[labels.keepUntil] !== undefined;

const takesOnlyTls = ({ metadata }: KubeObject) =>
  modeOf(parseMemberTls(metadata.annotations?.[tlsAnnotation])) === onlyTls;

/** The resource is deleted by mistake and applied again. */
export async function survivesDeletion(living: RunningCluster): Promise<void> {
  const { pods, claims, kind, name, resource, settles, apply, until, seen, readBinding } = living;
  const [before, uids] = [pods(), uidsOf(claims())];
  const { spec = {} } = resource() as { spec?: object };
  await seen.stage.kubectl('delete', kind, name);
  const isGone = () => pods().length + seen.watched.services(name).length === 0;
  await until('nothing is left but claims that are kept', () => isGone() && claims().every(isKept));
  await apply(spec);
  await until('its pods are back', () => pods().length === before.length);
  if (before.every(takesOnlyTls))
    assert.ok(pods().every(takesOnlyTls), 'no member takes a client without TLS');
  await settles(before.length);
  // Its CA, if any, was deleted with it.
  await readBinding();
  assert.equal(namesOf(pods()), namesOf(before));
  assert.deepEqual([uidsOf(claims()), claims().some(isKept)], [uids, false]);
  assert.match(conditionOf(resource(), 'Returned')?.message ?? '', /To start empty, delete it/);
}
