import { driver } from '../client/driver.ts';

/**
 * Turns BSON into canonical Extended JSON, field by field. A JavaScript object would move the fields whose names are
 * numbers to its front, and so change the key of an index.
 */

export const objectJson = (fields: Iterable<[name: string, json: string]>): string =>
  `{${Array.from(fields, ([name, json]) => `${JSON.stringify(name)}:${json}`)}}`;

export function jsonFieldsOf(raw: Buffer): [name: string, json: string][] {
  const { BSON } = driver();
  return Array.from(BSON.onDemand.parseToElements(raw, 0), ([type, nameAt, nameBytes, at, bytes]) => {
    const [name, value] = [raw.toString('utf8', nameAt, nameAt + nameBytes), raw.subarray(at, at + bytes)];
    if (type === BSON.BSONType.object) return [name, objectJson(jsonFieldsOf(value))];
    if (type === BSON.BSONType.array) return [name, `[${jsonFieldsOf(value).map(([, json]) => json)}]`];
    return [name, BSON.EJSON.stringify(scalarOf(type, value), { relaxed: false })];
  });
}

/** A value that is neither a document nor an array, with its exact type. */
export function scalarOf(type: number, value: Buffer): unknown {
  // A document with this value alone, under an empty name.
  const alone = Buffer.concat([Buffer.from([0, 0, 0, 0, type, 0]), value, Buffer.alloc(1)]);
  alone.writeInt32LE(alone.length);
  return driver().BSON.deserialize(alone, { promoteValues: false, bsonRegExp: true })[''];
}
