import type { Versions } from '../members/spec/version-support.ts';

/**
 * The releases of every database. The defaults of the CRDs, the planners' upgrade rules, the condition `VersionSupported` and
 * docs/reference/versions.md follow from this file. Ends of life are those that endoflife.date listed in August 2026.
 * `npm run release:versions` says which defaults have a newer patch, and which series are missing.
 */
export const versions = {
  etcd: {
    product: 'etcd',
    default: '3.6.17',
    upgrades:
      'Upgrade one minor version at a time. You cannot downgrade once all members run the new version.',
    series: [
      { name: '3.4', endOfLife: '2026-06-01', upgradesFrom: '3.3.0', tested: ['3.4.23'] },
      { name: '3.5', endOfLife: '2027-07-31', upgradesFrom: '3.4.0', tested: ['3.5.16'] },
      // Earlier patches of 3.5 leave removed members and promoted learners wrong in the store that 3.6 reads (etcd blog, 2025).
      { name: '3.6', upgradesFrom: '3.5.26', tested: ['3.6.17'] },
      // etcd documentation, "Upgrade etcd from v3.6 to v3.7".
      { name: '3.7', upgradesFrom: '3.6.11' },
    ],
  },
  redis: {
    product: 'Redis',
    default: '8.2.11',
    upgrades:
      'You can upgrade to any later version. You cannot downgrade to an earlier minor version once a primary runs the new version.',
    series: [
      { name: '7.0', endOfLife: '2024-07-29', tested: ['7.0.15'] },
      { name: '7.2' },
      { name: '7.4' },
      { name: '8.0', endOfLife: '2026-12-01', tested: ['8.0.2'] },
      { name: '8.2' },
      { name: '8.4' },
      { name: '8.6' },
      { name: '8.8', tested: ['8.8.0'] },
      { name: '8.10' },
    ],
  },
  valkey: {
    product: 'Valkey',
    upgrades:
      'The upgrade rules are those of Redis. To run Valkey, create a Redis resource with `image: docker.io/valkey/valkey` and a `version`.',
    series: [
      { name: '7.2' },
      { name: '8.0' },
      { name: '8.1' },
      { name: '9.0' },
      { name: '9.1', tested: ['9.1.0'] },
    ],
  },
  postgres: {
    product: 'PostgreSQL',
    default: '17.12',
    upgrades:
      'You can upgrade to any later major version, by logical replication or pg_upgrade. You can change the minor version in both directions.',
    series: [
      { name: '13', endOfLife: '2025-11-13' },
      { name: '14', endOfLife: '2026-11-12' },
      { name: '15', endOfLife: '2027-11-11', tested: ['15.18', '15.20'] },
      { name: '16', endOfLife: '2028-11-09' },
      { name: '17', endOfLife: '2029-11-08', tested: ['17.12'] },
      { name: '18', endOfLife: '2030-11-14', tested: ['18.6'] },
    ],
  },
  mysql: {
    product: 'MySQL',
    default: '8.4.11',
    upgrades: 'You can upgrade to any later version, but cannot skip an LTS series. You cannot downgrade.',
    series: [
      { name: '8.4', isLts: true, tested: ['8.4.2'] },
      ...['9.0', '9.1', '9.2', '9.3', '9.4', '9.5'].map((name) => ({ name, endOfLife: true as const })),
      { name: '9.6', endOfLife: true, tested: ['9.6.0'] },
      { name: '9.7', isLts: true, tested: ['9.7.4'] },
    ],
  },
  mongodb: {
    product: 'MongoDB',
    default: '8.0.38',
    upgrades:
      'Upgrade one major version at a time. To downgrade, first set `featureCompatibilityVersion` to the earlier version.',
    series: [
      { name: '4.4', endOfLife: true, upgradesFrom: '4.2.0', tested: ['4.4.2'] },
      { name: '5.0', endOfLife: true, upgradesFrom: '4.4.0', tested: ['5.0.3'] },
      { name: '6.0', endOfLife: true, upgradesFrom: '5.0.0', tested: ['6.0.16'] },
      { name: '7.0', upgradesFrom: '6.0.0', tested: ['7.0.34'] },
      { name: '8.0', upgradesFrom: '7.0.0', tested: ['8.0.23'] },
      { name: '8.1', endOfLife: true, upgradesFrom: '8.0.0' },
      { name: '8.2', endOfLife: true, upgradesFrom: '8.0.0' },
      { name: '8.3', upgradesFrom: '8.0.0' },
      { name: '9.0', upgradesFrom: '8.0.0' },
    ],
  },
  zookeeper: {
    product: 'ZooKeeper',
    default: '3.9.6',
    upgrades: 'Quorate refuses no change of version.',
    series: [
      { name: '3.8', tested: ['3.8.6'] },
      { name: '3.9', tested: ['3.9.6'] },
    ],
  },
  kafka: {
    product: 'Kafka',
    default: '4.4.0',
    upgrades:
      'You can upgrade to any later version. A downgrade is possible until `featuresAfter` has passed.',
    series: [
      { name: '3.9', tested: ['3.9.2'] },
      ...['4.0', '4.1', '4.2', '4.3'].map((name) => ({ name })),
      { name: '4.4', tested: ['4.4.0'] },
    ],
  },
  cassandra: {
    product: 'Cassandra',
    default: '5.0.9',
    upgrades: 'Quorate refuses no change of version.',
    series: [
      { name: '4.1', tested: ['4.1.10'] },
      { name: '5.0', tested: ['5.0.9'] },
    ],
  },
  nats: {
    product: 'NATS',
    default: '2.14.10',
    upgrades: 'Quorate refuses no change of version.',
    series: [
      { name: '2.9', endOfLife: true, tested: ['2.9.10'] },
      { name: '2.10', endOfLife: true, tested: ['2.10.27'] },
      { name: '2.11', endOfLife: true },
      { name: '2.12' },
      { name: '2.14', tested: ['2.14.10'] },
      { name: '2.15' },
    ],
  },
} satisfies Record<string, Versions>;

/** Where the tags of the default versions are, and what a tag has before or after the version. */
export const officialImages = {
  etcd: { repository: 'quay.io/coreos/etcd', prefix: 'v' },
  redis: { repository: 'docker.io/library/redis' },
  postgres: { repository: 'docker.io/library/postgres' },
  mysql: { repository: 'docker.io/library/mysql' },
  mongodb: { repository: 'docker.io/library/mongo' },
  zookeeper: { repository: 'docker.io/library/zookeeper' },
  kafka: { repository: 'docker.io/apache/kafka' },
  cassandra: { repository: 'docker.io/library/cassandra' },
  nats: { repository: 'docker.io/library/nats', suffix: '-alpine' },
};

/** The JMX exporter has no image of its own. This one has its agent in /opt/prometheus-jmx-exporter. */
export const jmxImage = 'quay.io/strimzi/kafka:1.2.0-kafka-4.3.1';
