import type { Process } from '../../../members/simulator/node.ts';
import type { Server } from './data.ts';

/** How members of simulated Kafka come to each other, by what their configurations say. */

/** What the configuration of a member says under this name, as a list. */
export const listIn = ({ command }: Process, name: string): string[] =>
  new RegExp(`^${name}=(.*)$`, 'm').exec(command[2] ?? '')?.[1]?.split(',') ?? [];

export const isBroker = ({ process }: Pick<Server, 'process'>): boolean =>
  listIn(process, 'process.roles').includes('broker');

export const isController = ({ process }: Server): boolean =>
  listIn(process, 'process.roles').includes('controller');

/** Members come to each other in one way each, and a controller that does not know how to come to a voter ends. */
export function unheard(servers: Server[]): string[] {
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
      ...deaf.map((other) => `${other.process.name} does not hear ${process.name}, which comes to ${broker}`),
      ...unknown.map(
        ({ number }) => `${process.name} does not know where controller ${number} has ${controller}`,
      ),
    ];
  });
}

/** Where this member tells clients outside the Kubernetes cluster to come to it. */
export const externalAddress = (process: Process): string | undefined =>
  listIn(process, 'advertised.listeners')
    .find((each) => each.startsWith(externalStart))
    ?.slice(externalStart.length);

const externalStart = 'EXTERNAL://';

/** Where clients come to, by the names of the listeners. */
export const clientListeners = (servers: Server[]): string[] => {
  const all = servers.flatMap(({ process }) => listIn(process, 'listeners'));
  return [...new Set(all.flatMap((each) => /^CLIENT\w*/.exec(each) ?? []))].sort();
};
