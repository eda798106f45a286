import { join } from 'node:path';
import type { App } from '../app.ts';

export const app: App = {
  packages: {
    bom: 'org.springframework.boot:spring-boot-dependencies:4.2.1',
    maven: ['org.springframework.boot:spring-boot-starter-data-cassandra'],
  },
  async start(place) {
    const binding = await place.mount('shop-api-binding');
    const cassandra = {
      ...Object.fromEntries(
        ['contact-points', 'port', 'username', 'password'].map((key) => [key, binding.entry(key)]),
      ),
      ...{
        'local-datacenter': 'dc1',
        ssl: { bundle: 'db' },
        request: { timeout: '30s', consistency: 'quorum' },
      },
    };
    const ssl = {
      bundle: { pem: { db: { truststore: { certificate: `file:${binding.file('ca.crt')}` } } } },
    };
    return place.converse(place.java(join(import.meta.dirname, 'SpringEvents.java')), {
      SPRING_APPLICATION_JSON: JSON.stringify({ spring: { cassandra, ssl } }),
    });
  },
};
