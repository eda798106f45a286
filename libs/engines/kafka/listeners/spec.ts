import { z } from 'zod';
import { hostName, passedOn } from '../../../sdk/internal/plan.ts';
import { user } from '../users.ts';

/** The schemas of `spec.listeners` and `spec.anonymous`. check.ts compares them with the rest of the spec. */

const port = z.number().int().min(1).max(65_535);

const host = z.string().max(200).regex(hostName, 'a host name, e.g. "kafka.example.com"');

const brokerAddress = z.object({
  nodePort: port.optional().describe('With NodePort: the node port. If unset, Kubernetes chooses one.'),
  advertisedHost: host.optional().describe('The host that the broker advertises, in place of the default.'),
  advertisedPort: port.optional().describe('The port that the broker advertises, e.g. behind a NAT.'),
});

const listener = z.object({
  name: z
    .string()
    // A port's name has at most 15 characters, and names.ts adds four.
    .regex(/^[a-z0-9]{1,11}$/, 'up to 11 lower-case letters and digits')
    .describe('Clients bootstrap from the Service <name>-<this name>-bootstrap.'),
  port: z.number().int().min(1024).max(65_535).describe('The port of its Services.'),
  type: z
    .enum(['Internal', 'NodePort', 'LoadBalancer'])
    .default('Internal')
    .describe('With NodePort or LoadBalancer, each broker also gets a Service of that type.'),
  tls: z.boolean().describe('Whether connections are encrypted. Requires spec.tls.'),
  authentication: z
    .enum(['none', 'scram-sha-512', 'tls'])
    .describe('How clients log in: not at all, with a password, or with a client certificate.'),
  host: host
    .optional()
    .describe(
      'Required with NodePort and LoadBalancer. With NodePort, a name or address of the nodes. With LoadBalancer, ' +
        'the bootstrap name, and each broker gets a subdomain of it.',
    ),
  nodePort: port
    .optional()
    .describe('With NodePort: the node port of the bootstrap Service. If unset, Kubernetes chooses one.'),
  brokers: z
    .array(brokerAddress)
    .max(50)
    .optional()
    .describe(
      'Fixed external addresses. Each broker takes one, and a replacement takes that of its predecessor.',
    ),
  annotations: z
    .record(z.string(), z.string())
    .optional()
    .describe('With NodePort or LoadBalancer: annotations for its Services.'),
  clients: z
    .array(passedOn)
    .optional()
    .describe(
      'Who may reach it, as "from" in a NetworkPolicy. Requires spec.networkPolicy, and defaults to its clients.',
    ),
});

export const listeners = z
  .array(listener)
  .max(10)
  .describe('Listeners in addition to those of spec.tls, spec.users and spec.externalAccess.');

export const anonymous = user
  .pick({ reads: true, writes: true, manageTopics: true, monitoring: true })
  .extend({
    groups: user.shape.groups.describe('Their consumer groups and transactional IDs. Defaults to none.'),
  })
  .describe('With spec.users: the rights of the clients of all listeners that have "authentication: none".');

export type ClientListener = z.infer<typeof listener>;

export type BrokerAddress = z.infer<typeof brokerAddress>;

export const isExternal = ({ type }: ClientListener): boolean => type !== 'Internal';

export const isOpen = ({ authentication }: ClientListener): boolean => authentication === 'none';

/** Whether clients without a login are subject to ACLs. Without users there is no authorizer. */
export const hasAnonymousClients = (spec: {
  users?: object | undefined;
  listeners?: ClientListener[] | undefined;
}): boolean => spec.users !== undefined && spec.listeners?.some(isOpen) === true;
