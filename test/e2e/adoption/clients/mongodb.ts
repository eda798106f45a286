import { MongoClient } from 'mongodb';
import type { OpenClient } from './client.ts';

export const open: OpenClient = ({ host, port, username, password = '', database = '' }) => {
  const login = username === undefined ? '' : `${username}:${encodeURIComponent(password)}@`;
  const client = new MongoClient(`mongodb://${login}${host}:${port}/${database}`);
  const writes = client.db().collection<{ _id: string }>('writes');
  return {
    write: (_id) => writes.replaceOne({ _id }, {}, { upsert: true }),
    keys: () => writes.distinct('_id'),
  };
};
