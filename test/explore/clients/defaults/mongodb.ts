import { MongoClient } from 'mongodb';
import { loadPrefix } from '../driver.ts';
import { loginOf } from '../drivers/support/login.ts';
import { never, type StartClient, shared } from './client.ts';

export const start: StartClient = (binding, options) => {
  const client = new MongoClient(binding[options ? 'failover-uri' : 'uri'] ?? '', loginOf(binding).tls);
  const connected = shared(
    () => client.connect(),
    () => never,
  );
  const entries = async () => (await connected()).db().collection<{ _id: string; value: string }>('explore');
  return {
    write: async (lane) =>
      (await entries()).replaceOne(
        { _id: `${loadPrefix}${lane}` },
        { value: `${Date.now()}` },
        { upsert: true },
      ),
    async wait(onHeard) {
      for await (const _ of (await entries()).watch()) onHeard();
    },
  };
};
