import {
  labelsOf,
  memberHost,
  memberNumber,
  type ObserveContext,
  ownCertificate,
  podFact,
  resourceTypes,
  type Sampling,
  secretReader,
} from '../../../sdk/internal/engine.ts';
import { connectorFor } from '../client/connection.ts';
import { ports, tlsPorts } from '../pod/start.ts';
import { groups } from '../resource.ts';
import { kafkaRules } from '../rules.ts';
import { completeGauge, lagGauge, lagValues } from './gauges.ts';
import { type AtBroker, readOffsets } from './offsets.ts';

/** Consumer lag. No broker knows it, because one has a group's commits, and others have the ends of its partitions. */

/** So that one broker that hangs leaves time for the others. */
const brokerTimeoutMs = 5000;

/** The ready brokers, by node ID. Quorate connects as it does in a reconcile, with the members' certificate. */
async function brokersOf(context: ObserveContext): Promise<Map<number, AtBroker>> {
  const { key, kube, resource, signal } = context;
  const { items } = await kube.list(resourceTypes.pod, {
    namespace: key.namespace,
    labels: labelsOf(key),
    signal,
  });
  const pods = items.map((pod) => podFact(kafkaRules, pod));
  const files = ownCertificate(key.name);
  const secret = pods.some(({ tls }) => tls?.clients)
    ? await secretReader(kafkaRules, context)(files.secret)
    : {};
  const {
    [files.authority]: authority = '',
    [files.certificate]: cert = '',
    [files.key]: pairKey = '',
  } = secret ?? {};
  const brokers = new Map<number, AtBroker>();
  for (const { name, ownerUid, group, ready, ip, tls } of pods) {
    const number = memberNumber(key.name, name);
    if (number === undefined || ownerUid !== resource?.metadata.uid) continue;
    if (group === groups.controller || !ready || !ip) continue;
    const trusted = tls?.clients && {
      authority,
      name: memberHost(key, number),
      pair: { cert, key: pairKey },
    };
    brokers.set(number, (use) => {
      const at = connectorFor(ip, AbortSignal.any([signal, AbortSignal.timeout(brokerTimeoutMs)]), trusted);
      return at((trusted ? tlsPorts : ports).client, use);
    });
  }
  return brokers;
}

export const consumerLag: Sampling = {
  gauges: [lagGauge, completeGauge],
  read: async (context) => lagValues(await readOffsets(await brokersOf(context))),
};
