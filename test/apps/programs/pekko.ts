import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { App } from '../app.ts';

const source = readFileSync(join(import.meta.dirname, 'PekkoShop.java'), 'utf8');

export const app: App = {
  packages: {
    maven: ['org.apache.pekko:pekko-cluster-typed_2.13:1.7.1'],
    // The stand-in image has Java 17.
    build: [
      'sh',
      '-c',
      'printf %s "$0" >PekkoShop.java && javac --release 17 -cp "lib/*" -d lib PekkoShop.java',
      source,
    ],
  },
  inImage: { '/app': 'lib' },
  async start(place) {
    const port = (await place.mount('shop-app')).entry('port');
    // The first member loses its memory with its pod, and must get the records from the others.
    return async (record) => (await place.get(`http://shop-0.shop.pekko.svc:${port}/${record}`)).split(' ');
  },
};
