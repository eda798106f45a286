import {
  clientMemberNumbers,
  memberNumber,
  type ServiceFact,
  type World,
} from '../../../sdk/internal/plan.ts';
import { parseServiceName } from './names.ts';
import type { ClientListener } from './spec.ts';

/**
 * Gives each broker a slot of an external listener, counted from 1. A slot has a Service, and may have an entry in `brokers`. Pure.
 *
 * Addresses belong to slots because member numbers are never reused, while firewall rules and DNS records must outlive a replaced
 * broker. The Services are the only record of the assignment.
 *
 * 1. A broker keeps its slot for as long as it has a pod or is expected.
 * 2. Any other takes the lowest free slot.
 * 3. A broker beyond the entries of `brokers` moves to one that has become free, as when it has started before its predecessor left.
 *
 * A broker must know its node port when it starts, and a replacement must not wait for a Service. So one spare slot has its Service.
 */

/** On a broker's Service: the member number. The selector has none while the cluster admits no clients. */
export const brokerAnnotation = 'quorate.io/broker';

export interface SlotService {
  slot: number;
  /** The member number. */
  broker: number;
  service: ServiceFact;
}

/** In the order of their slots. */
export const slotServicesOf = ({ cluster, services }: World, { name }: ClientListener): SlotService[] =>
  services
    .flatMap((service) => {
      const { listener, slot } = parseServiceName(cluster.name, service.name) ?? {};
      const broker = Number(service.external?.annotations[brokerAnnotation]);
      return listener === name && slot !== undefined && !service.deleting ? { slot, broker, service } : [];
    })
    .sort((a, b) => a.slot - b.slot);

export interface Slots {
  /** By member number. */
  slots: Map<number, number>;
  /** The slot of the next broker, if its Service must exist in advance. */
  spare: number | undefined;
}

export function slotsOf(world: World, listener: ClientListener): Slots {
  const expected = clientMemberNumbers(world).sort((a, b) => a - b);
  const running = world.pods.map(({ name }) => memberNumber(world.cluster.name, name));
  const held = slotServicesOf(world, listener).filter(
    ({ broker }) => expected.includes(broker) || running.includes(broker),
  );
  // A broker that is moving has two slots, and the lower one counts.
  const slots = new Map(held.toReversed().map(({ broker, slot }) => [broker, slot]));
  const taken = new Set(held.map(({ slot }) => slot));
  const lowestFree = (): number => {
    let slot = 1;
    while (taken.has(slot)) slot++;
    return slot;
  };
  const take = (broker: number): void => {
    const slot = lowestFree();
    slots.set(broker, slot);
    taken.add(slot);
  };
  for (const broker of expected) if (!slots.has(broker)) take(broker);
  const entries = listener.brokers?.length ?? 0;
  for (const broker of expected)
    if ((slots.get(broker) ?? 0) > entries && lowestFree() <= entries) take(broker);
  return { slots, spare: listener.type === 'NodePort' ? lowestFree() : undefined };
}

/** All slots that have a Service, in order. The spare one has no broker. */
export function slotListOf(world: World, listener: ClientListener): { slot: number; broker?: number }[] {
  const { slots, spare } = slotsOf(world, listener);
  const used = [...slots].map(([broker, slot]) => ({ slot, broker }));
  return [...used, ...(spare === undefined ? [] : [{ slot: spare }])].sort((a, b) => a.slot - b.slot);
}
