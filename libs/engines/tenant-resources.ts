import { z } from 'zod';
import { initSql } from '../members/auth/setup.ts';
import { usersWithGrants } from '../members/auth/users.ts';
import { objectName } from '../members/spec/tenants.ts';
import { abridged } from '../members/tenants/abridged.ts';
import {
  clusterNamedIn,
  deletionPolicy,
  passwordFields,
  tenantResource,
} from '../members/tenants/resources.ts';
import type { Engine, Related } from '../reconciler/contract.ts';
import { topicOfResource } from './kafka/topics.ts';
import { user as kafkaUser } from './kafka/users.ts';
import { roleOptions as mongodbOptions } from './mongodb/users.ts';
import { accountOptions, databaseFields } from './mysql/users.ts';
import { databaseLocale } from './postgres/locale.ts';
import { setupFields } from './postgres/setup.ts';
import { roleOptions } from './postgres/users.ts';
import { user as redisUser } from './redis/users.ts';

/** The kinds User, Database and Topic. Their fields are those of the lists in the clusters' specs. */

const withDatabases = ['Postgres', 'Cluster', 'MongoDB'];

const rightsIn = (user: z.ZodObject): z.ZodRawShape => user.omit({ name: true }).partial().shape;

const define = (...given: Parameters<typeof tenantResource>) => ({
  resource: tenantResource(...given),
  clusterKinds: given[2],
});

const kinds = [
  define(
    'User',
    'A database user, and the connection Secret <name>-binding in this namespace.',
    [...withDatabases, 'Cassandra', 'Redis', 'Kafka'],
    {
      ...passwordFields,
      ...rightsIn(usersWithGrants().element),
      ...roleOptions.shape,
      ...accountOptions.shape,
      ...mongodbOptions.shape,
      ...rightsIn(redisUser),
      ...rightsIn(kafkaUser),
    },
  ),
  define('Database', 'A database in a PostgreSQL, MySQL or MongoDB cluster.', withDatabases, {
    owner: z
      .string()
      .min(1)
      .max(63)
      .describe(
        'The owner, which gets all privileges: a User in this namespace, by its name in the database.',
      ),
    ...databaseFields.shape,
    ...setupFields('this database'),
    initSql: initSql.describe(
      'SQL that runs once in this database, as its owner. Later changes have no effect.',
    ),
    locale: databaseLocale,
    deletionPolicy,
  }),
  define('Topic', 'A topic in a Kafka cluster.', ['Kafka'], {
    ...topicOfResource.omit({ name: true }).shape,
    sharedWith: z
      .array(objectName)
      .max(100)
      .optional()
      .describe('Other namespaces, whose Users may have this topic in "reads".'),
    deletionPolicy,
  }),
];

/** A change of such a resource triggers a reconcile of its cluster. */
export function withTenantResources(engine: Engine): Engine {
  const { kind } = engine.resource;
  const related = kinds
    .filter(({ clusterKinds }) => clusterKinds.includes(kind))
    .map(
      ({ resource }): Related => ({
        resource,
        clusterOf: (object) => clusterNamedIn(object, kind)?.name,
        namespaceOf: (object) => clusterNamedIn(object, kind)?.namespace,
        abridge: abridged,
      }),
    );
  return related.length > 0 ? { ...engine, related } : engine;
}
