import type { Process } from '../../../sdk/internal/engine.ts';
import { kafkaNameOf } from '../listeners/names.ts';
import { anonymousUser } from '../users.ts';
import type { Server } from './data.ts';

/** Connectivity between simulated members, derived from their config. */

export const listIn = ({ command }: Process, name: string): string[] =>
  new RegExp(`^${name}=(.*)$`, 'm').exec(command[2] ?? '')?.[1]?.split(',') ?? [];

export const isBroker = ({ process }: Pick<Server, 'process'>): boolean =>
  listIn(process, 'process.roles').includes('broker');

export const isController = ({ process }: Server): boolean =>
  listIn(process, 'process.roles').includes('controller');

/**
 * Reports listener mismatches. Each member connects through one listener, and a controller exits if a voter lacks it.
 */
export function listenerMismatches(servers: Server[]): string[] {
  return servers.flatMap(({ process, data }) => {
    const [broker = ''] = listIn(process, 'inter.broker.listener.name');
    const deaf = servers.filter(
      (other) =>
        isBroker({ process }) &&
        isBroker(other) &&
        !listIn(other.process, 'listeners').some((listener) => listener.startsWith(`${broker}:`)),
    );
    const [controller = ''] = listIn(process, 'controller.listener.names');
    const unknown = (data.metadata?.voters ?? []).filter(({ listeners }) => !listeners.includes(controller));
    return [
      ...deaf.map(
        (other) => `${other.process.name} lacks the listener ${broker}, which ${process.name} uses`,
      ),
      ...unknown.map(
        ({ number }) => `${process.name} has no ${controller} endpoint for controller ${number}`,
      ),
    ];
  });
}

export const externalAddress = (process: Process): string | undefined =>
  listIn(process, 'advertised.listeners')
    .find((each) => each.startsWith(externalStart))
    ?.slice(externalStart.length);

const externalStart = 'EXTERNAL://';

export const clientListeners = (servers: Server[]): string[] => {
  const all = servers.flatMap(({ process }) => listIn(process, 'listeners'));
  return [...new Set(all.flatMap((each) => /^CLIENT\w*/.exec(each) ?? []))].sort();
};

/** The address that the member advertises on this listener of `spec.listeners`. */
export function advertisedOn(process: Process, listener: string): string | undefined {
  const start = `${kafkaNameOf(listener)}://`;
  return listIn(process, 'advertised.listeners')
    .find((each) => each.startsWith(start))
    ?.slice(start.length);
}

/** Without an authorizer, every client is one. */
export const isAnonymousSuperuser = (process: Process): boolean =>
  listIn(process, 'super.users')[0]?.includes(`User:${anonymousUser}`) ?? true;

/** A client without a certificate has the ACLs of ANONYMOUS, and no more, on its ports for replication and of the controller. */
export const admitsAnonymousPeers = (process: Process): boolean =>
  !isAnonymousSuperuser(process) && listIn(process, 'ssl.client.auth')[0] !== 'required';
