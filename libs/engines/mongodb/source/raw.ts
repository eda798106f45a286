import { createRequire } from 'node:module';
import { scalarOf } from '../backup/extended-json.ts';
import { driver } from '../client/driver.ts';

/** BSON that must reach the cluster as it left the source. A JavaScript object moves fields whose names are numbers. */

export type Fields = Map<string, unknown>;

/** Every value keeps its type, and every document its order. */
export function fieldsOf(raw: Buffer): Fields {
  const { BSON } = driver();
  const elements = BSON.onDemand.parseToElements(raw, 0);
  return new Map(
    Array.from(elements, ([type, nameAt, nameBytes, at, bytes]): [string, unknown] => {
      const [name, value] = [raw.toString('utf8', nameAt, nameAt + nameBytes), raw.subarray(at, at + bytes)];
      if (type === BSON.BSONType.object) return [name, fieldsOf(value)];
      if (type === BSON.BSONType.array) return [name, [...fieldsOf(value).values()]];
      return [name, scalarOf(type, value)];
    }),
  );
}

interface Sequence {
  push(document: object, raw: Buffer): number;
}

/** The field `documents` of an insert. The driver has no public way to send bytes, so this is the class of its bulk writes. */
export function sequenceOf(documents: Buffer[]): object {
  const { DocumentSequence } = createRequire(import.meta.url)('mongodb/lib/cmap/commands.js') as {
    DocumentSequence: new (field: string) => Sequence;
  };
  const sequence = new DocumentSequence('documents');
  for (const raw of documents) sequence.push({}, raw);
  return sequence;
}
