import assert from 'node:assert/strict';
import { Duplex } from 'node:stream';
import { test } from 'node:test';
import { archiveOf } from './clone.ts';
import { cloneOf, type Donor } from './clone-protocol.ts';

/** The clone client against a scripted donor. */

const [files, pages, redo] = [2, 3, 4];
const [ok, locators, complete] = [Buffer.of(0), Buffer.of(1, 0, 0, 0, 0, 7), Buffer.of(99)];

/** `fields`: 32-bit numbers by their offset. */
function descriptor(type: number, fields: Record<number, number>, name = ''): Buffer {
  const body = Buffer.alloc(62);
  for (const [at, value] of Object.entries({ 8: type, ...fields })) body.writeUInt32BE(value, Number(at));
  return Buffer.concat([Buffer.of(2, 0, 0), body, Buffer.from(name)]);
}

const file = (stage: number, index: number, size: number, name = '', flags = 0): Buffer =>
  descriptor(4, { 12: stage, 20: size, 38: flags, 46: index, 58: name.length }, name);

const data = (stage: number, index: number, offset: number, text: string): Buffer[] => [
  descriptor(5, { 12: stage, 28: index, 32: text.length, 40: offset }),
  Buffer.from(`\x03${text}`),
];

const parts = {
  names: [file(files, 0, 8, './ibdata1\0'), file(files, 1, 4, './app/t.ibd\0')],
  start: data(files, 0, 0, 'abcd'),
  end: data(files, 0, 4, 'efgh'),
  table: data(files, 1, 0, 'rows'),
  endOfStage: [descriptor(3, {})],
  pages: [...data(pages, 0, 2, 'CD'), ...data(pages, 1, 0, 'RO')],
  redoName: [file(redo, 0, 16)],
  redo: data(redo, 0, 0, 'redo'),
};

const framed = (...packets: Buffer[]): Buffer =>
  Buffer.concat(packets.flatMap((packet) => [Buffer.of(packet.length, 0, 0, 0), packet]));

const streamWith = (changes: Partial<typeof parts> = {}): Buffer =>
  framed(ok, locators, complete, ...Object.values({ ...parts, ...changes }).flat(), complete, complete);

/** The texts in the archive. Every connection must be closed in the end. */
async function cloned(
  stream: Buffer,
  acknowledged = framed(ok, complete, complete),
  timeouts = 0,
): Promise<string> {
  const answers = [stream, acknowledged];
  let open = 0;
  const donor: Donor = async () => {
    if (open > 0 && timeouts-- > 0)
      throw Object.assign(new Error('connect ETIMEDOUT'), { code: 'ETIMEDOUT' });
    const socket = new Duplex({ read() {}, write: (_block, _encoding, done) => done() });
    socket.push(answers.shift());
    socket.push(null);
    open++;
    return { socket, close: () => void open-- };
  };
  const blocks = await Array.fromAsync(archiveOf(cloneOf(donor))).finally(() => assert.equal(open, 0));
  return blocks.flatMap((block) => block.toString().split('\0')[0] || []).join(' ');
}

test('the archive has the files, then the changed pages, then the redo log', async () => {
  assert.equal(
    await cloned(streamWith()),
    'ibdata1 abcd efgh app/t.ibd rows .changes/2/ibdata1 CD .changes/0/app/t.ibd RO ' +
      '.changes/0/#innodb_redo/#ib_redo0 redo .changes/16/#innodb_redo/#ib_redo0 mysql/ #clone/#status_fix',
  );
});

test('a login that times out between two stages is repeated, but not for ever', async () => {
  assert.equal(await cloned(streamWith(), undefined, 4), await cloned(streamWith()));
  await assert.rejects(cloned(streamWith(), undefined, 5), /ETIMEDOUT/);
});

test('a stream that is cut fails', async () => {
  const whole = streamWith();
  for (let end = whole.length - 1; end >= 0; end -= end > whole.length - 20 ? 1 : 13)
    await assert.rejects(cloned(whole.subarray(0, end)), /connection was closed/);
  await assert.rejects(cloned(whole, framed(ok)), /connection was closed/);
});

const damages: [string, Partial<typeof parts>, RegExp][] = [
  [
    "the donor's error",
    { redo: [Buffer.of(100), Buffer.from('\xff..#HY000disk failed', 'latin1')] },
    /Error: disk failed$/,
  ],
  ['a file without its start', { start: [] }, /skipped a part of ibdata1/],
  ['a file without its end', { end: [] }, /ibdata1 is incomplete/],
  ['a file without data', { table: [] }, /t\.ibd is incomplete/],
  ['a repeated block', { end: parts.start }, /skipped a part/],
  ['an unknown file', { table: data(files, 5, 0, 'rows') }, /unknown file/],
  ['a page without a descriptor', { pages: parts.pages.toSpliced(2, 1) }, /unknown file/],
  ['a descriptor without its page', { pages: parts.pages.toSpliced(1, 1) }, /announced/],
  ['a short page', { pages: parts.pages.with(1, Buffer.from('\x03C')) }, /announced/],
  ['a short descriptor', { pages: [Buffer.of(2, 0, 0, 1)] }, /RangeError/],
  ['no redo log', { redoName: [], redo: [] }, /no redo log/],
  ['an empty redo log', { redo: [] }, /no redo log/],
  ['a file elsewhere', { names: [file(files, 0, 8, './a/../../b\0')] }, /outside the data directory/],
  ['an encrypted file', { names: [file(files, 0, 8, './a\0', 4)] }, /encrypted/],
];

for (const [what, changes, error] of damages)
  test(`${what} fails the backup`, () => assert.rejects(cloned(streamWith(changes)), error));
