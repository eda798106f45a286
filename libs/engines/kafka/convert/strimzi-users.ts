import type { Fields, Json } from '../../../sdk/internal/plan.ts';
import { type Input, noEffect } from '../../../sdk/internal/plan.ts';

/** Translates Strimzi's KafkaUsers. No user gets a right that it did not have. Pure. */

const resources: Record<string, string> = {
  topic: 'Topic',
  group: 'Group',
  transactionalId: 'TransactionalId',
  cluster: 'Cluster',
};

const typeOf = (acl: Fields): string => String(acl.at('resource.type').value);

function aclsOf(list: Fields[]): Json[] {
  const denied = list.filter((acl) => acl.at('type').value === 'deny').map(typeOf);
  return list.flatMap((acl): Json[] => {
    const type = typeOf(acl);
    if (denied.includes(type))
      return (
        acl.leaveOut(
          `Quorate cannot deny. So the user has no right on any ${type}, until you list those that it needs`,
        ) ?? []
      );
    if ((acl.text('host') ?? '*') !== '*')
      return acl.leaveOut('The user lacks this right, because Quorate cannot limit it to a host') ?? [];
    acl.use('type', 'resource.type');
    const [name, isPrefix] = [acl.text('resource.name'), acl.text('resource.patternType') === 'prefix'];
    const target = {
      resource: Object.hasOwn(resources, type) ? resources[type] : type,
      name: name !== undefined && isPrefix ? `${name}*` : name,
    };
    return [acl.at('operation'), ...acl.items('operations')].flatMap((field): Json[] => {
      const operation = field.text();
      if (operation === 'IdempotentWrite')
        return field.leaveOut(`${noEffect}. Write on a topic includes it`) ?? [];
      if (operation === 'ClusterAction') return field.leaveOut('Only brokers have this right') ?? [];
      return operation === undefined ? [] : [{ operation, ...target }];
    });
  });
}

function loginOf({ isLive, note }: Input, name: string, authentication: Fields): Json {
  const type = authentication.text('type');
  if (type === 'scram-sha-512') {
    const given = authentication.at('password.valueFrom.secretKeyRef');
    return { secret: given.text('name') ?? (isLive ? name : undefined), secretKey: given.text('key') };
  }
  if (type !== 'tls' && type !== 'tls-external') return {};
  note(`${name} needs the new client certificate from its binding Secret. Its principal is CN=user:${name}.`);
  return { clientCertificate: true };
}

/** `isSuperuser`: also true for everybody in a cluster without authorization. */
export function userOf(input: Input, resource: Fields, isSuperuser: (name: string) => boolean): Json {
  const [name, spec] = [String(resource.at('metadata.name').value), resource.at('spec')];
  spec.oneOf('authorization.type', 'simple');
  return {
    name,
    ...loginOf(input, name, spec.at('authentication')),
    superuser: isSuperuser(name) || undefined,
    // By default it would get the groups that start with its name.
    groups: [],
    acls: aclsOf(spec.items('authorization.acls')),
    quotas: {
      producer_byte_rate: spec.number('quotas.producerByteRate'),
      consumer_byte_rate: spec.number('quotas.consumerByteRate'),
      request_percentage: spec.number('quotas.requestPercentage'),
      controller_mutation_rate: spec.number('quotas.controllerMutationRate'),
    },
  };
}
