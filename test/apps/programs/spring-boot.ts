import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { App } from '../app.ts';

export const app: App = {
  packages: {
    // Spring Cloud Bindings 2.0.4, its latest release, does not start on Spring Boot 4.2.
    bom: 'org.springframework.boot:spring-boot-dependencies:3.5.16',
    maven: [
      'org.springframework.boot:spring-boot-starter-jdbc',
      'org.springframework.cloud:spring-cloud-bindings:2.0.4',
      'org.flywaydb:flyway-database-postgresql',
      'org.postgresql:postgresql',
    ],
  },
  async start(place) {
    const command = place.java(
      join(import.meta.dirname, 'SpringOrders.java'),
      '--spring.flyway.locations=filesystem:migrations',
    );
    async function variablesOf(user: string): Promise<Record<string, string>> {
      await place.mount(`${user}-binding`, `${user}/db`);
      return { SERVICE_BINDING_ROOT: join(place.folder, user), REDGATE_DISABLE_TELEMETRY: 'true' };
    }
    mkdirSync(join(place.folder, 'migrations'));
    place.write('migrations/V1__orders.sql', 'CREATE TABLE orders (name text)');
    await place.run(command, await variablesOf('shop-blue'));
    // The second login alters the table of the first, and the first then uses what the second has created.
    place.write(
      'migrations/V2__key.sql',
      'ALTER TABLE orders ADD PRIMARY KEY (name); CREATE VIEW listed AS TABLE orders',
    );
    const work = place.converse(command, await variablesOf('shop-green'));
    await work('green');
    assert.match(await place.run(command, await variablesOf('shop-blue'), 'blue\n'), /records:.*green/);
    return work;
  },
};
