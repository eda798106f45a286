import type { z } from 'zod';
import { isIp } from '../../../sdk/internal/plan.ts';
import { metrics } from '../metrics.ts';
import { isOwnPort, kafkaNameOf, portShift } from './names.ts';
import { type ClientListener, hasAnonymousClients, isExternal, isOpen } from './spec.ts';

/** Refuses listeners that conflict with each other, or with the rest of the spec. */

interface Asked {
  listeners?: ClientListener[] | undefined;
  anonymous?: object | undefined;
  tls?: object | undefined;
  users?: object | undefined;
  externalAccess?: { type: string; host: string } | undefined;
  config?: Record<string, unknown> | undefined;
}

type Path = (string | number)[];

type Problem = [path: Path, message: string];

export function checkListeners(spec: Asked, context: z.RefinementCtx): void {
  const problems = [
    ...(spec.listeners ?? []).flatMap((listener, index) =>
      [...securityProblems(listener, spec), ...exposureProblems(listener, spec)].map(
        ([path, message]): Problem => [['listeners', index, ...path], message],
      ),
    ),
    ...duplicatesIn(spec),
    ...anonymousProblems(spec),
    ...configProblems(spec),
  ];
  for (const [path, message] of problems) context.addIssue({ code: 'custom', path, message });
}

const problemIf = (isSo: boolean, path: Path, message: string): Problem[] => (isSo ? [[path, message]] : []);

function securityProblems(listener: ClientListener, spec: Asked): Problem[] {
  const { tls, authentication } = listener;
  return [
    ...problemIf(tls && !spec.tls, ['tls'], 'needs a certificate: add "tls: {}" to the spec'),
    ...problemIf(
      authentication === 'tls' && !tls,
      ['authentication'],
      'tls needs "tls: true" on this listener',
    ),
    ...problemIf(
      !isOpen(listener) && !spec.users,
      ['authentication'],
      `${authentication} needs spec.users: add users, or "users: []"`,
    ),
    ...problemIf(
      isOpen(listener) && isExternal(listener) && !spec.users,
      ['authentication'],
      'none would give any external client all rights of a broker: add "users: []", and list its rights in spec.anonymous',
    ),
  ];
}

function exposureProblems(listener: ClientListener, { externalAccess }: Asked): Problem[] {
  const { type, port, host, nodePort, brokers = [] } = listener;
  const isReserved = port === metrics.port || isOwnPort(port - portShift);
  const ofPort = problemIf(isReserved, ['port'], `${port} is reserved: choose another port`);
  if (!isExternal(listener))
    return [
      ...ofPort,
      ...(['host', 'nodePort', 'brokers', 'annotations'] as const).flatMap((field) =>
        problemIf(
          listener[field] !== undefined,
          [field],
          'is not for the type Internal: remove it, or set type',
        ),
      ),
    ];
  if (host === undefined) return [...ofPort, [['host'], `is required with the type ${type}`]];
  if (type === 'NodePort') return ofPort;
  const onlyNodePort = 'is only for the type NodePort';
  return [
    ...ofPort,
    ...problemIf(isIp(host), ['host'], 'must be a DNS name, because each broker gets a subdomain of it'),
    ...problemIf(
      externalAccess?.type === type && externalAccess.host === host,
      ['host'],
      `${host} already leads to the load balancer of spec.externalAccess: choose another name`,
    ),
    ...problemIf(nodePort !== undefined, ['nodePort'], onlyNodePort),
    ...brokers.flatMap((broker, index) =>
      problemIf(broker.nodePort !== undefined, ['brokers', index, 'nodePort'], onlyNodePort),
    ),
  ];
}

/** What only one listener or broker can have, in the words of a message. */
function claimsOf({ name, port, type, host, nodePort, brokers = [] }: ClientListener): [Path, string][] {
  const claims: [Path, string | false][] = [
    [['name'], `the name ${name}`],
    [['port'], `the port ${port}`],
    [['host'], type === 'LoadBalancer' && host !== undefined && `the load balancer name ${host}`],
    [['nodePort'], nodePort !== undefined && `the node port ${nodePort}`],
    ...brokers.flatMap((broker, index): typeof claims => {
      const advertisedHost = broker.advertisedHost ?? (type === 'NodePort' ? host : undefined);
      const advertisedPort = broker.advertisedPort ?? (type === 'NodePort' ? broker.nodePort : port);
      const isFixed = advertisedHost !== undefined && advertisedPort !== undefined;
      return [
        [['brokers', index, 'nodePort'], broker.nodePort !== undefined && `the node port ${broker.nodePort}`],
        [['brokers', index], isFixed && `the address ${advertisedHost}:${advertisedPort}`],
      ];
    }),
  ];
  return claims.filter((claim): claim is [Path, string] => claim[1] !== false);
}

function duplicatesIn({ listeners = [] }: Asked): Problem[] {
  const claims = listeners.flatMap((listener, index) =>
    claimsOf(listener).map(([path, what]) => ({ path: ['listeners', index, ...path], what })),
  );
  return [...Map.groupBy(claims, ({ what }) => what).values()].flatMap(([first, ...others]) =>
    others.map(({ path, what }): Problem => [path, `${what} is also in spec.${first?.path.join('.')}`]),
  );
}

const anonymousProblems = (spec: Asked): Problem[] => [
  ...problemIf(
    hasAnonymousClients(spec) && !spec.anonymous,
    ['anonymous'],
    'is required, because the clients of a listener with "authentication: none" have no other rights: list their reads, writes and groups',
  ),
  ...problemIf(
    spec.anonymous !== undefined && !spec.users,
    ['anonymous'],
    'needs spec.users, without which every client has all rights: add "users: []"',
  ),
];

function configProblems({ listeners = [], config = {} }: Asked): Problem[] {
  const prefixes = listeners.map(({ name }) => `listener.name.${kafkaNameOf(name).toLowerCase()}.`);
  return Object.keys(config).flatMap((name) =>
    problemIf(
      prefixes.some((prefix) => name.startsWith(prefix)) && name.includes('.sasl.'),
      ['config', name],
      'with spec.listeners, Quorate sets this itself: remove it',
    ),
  );
}
