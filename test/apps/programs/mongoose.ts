import { join } from 'node:path';
import type { App } from '../app.ts';

/** PyMongo prefers pyOpenSSL, which is stricter about a certificate's names. */
const status =
  'import os, pymongo; print(pymongo.MongoClient(os.environ["URI"], tlsCAFile=os.environ["CA"]).admin.command("serverStatus")["ok"])';

export const app: App = {
  packages: { npm: ['mongoose@9.15.0'], pip: ['pymongo[ocsp]==4.21.0'] },
  async start(place) {
    const binding = await place.mount('mongoose-api-binding');
    const [uri, authority] = [binding.entry('uri'), binding.file('ca.crt')];
    await place.run([place.python, '-c', status], { URI: uri, CA: authority });
    return place.converse([process.execPath, join(import.meta.dirname, 'mongoose-shop.cjs')], {
      ...{ URI: uri, NODE_EXTRA_CA_CERTS: authority },
      NODE_PATH: join(place.packages, 'node_modules'),
    });
  },
};
