import { closeSync, constants, openSync, readSync, writeSync } from 'node:fs';
import { getSystemErrorName } from 'node:util';
import koffi from 'koffi';

/** Requests to the Linux kernel, see netlink(7). For little-endian machines. */

const libc = koffi.load('libc.so.6');
const socket = libc.func('int socket(int domain, int type, int protocol)');
const setns = libc.func('int setns(int fd, int type)');

const [AF_NETLINK, SOCK_RAW, CLONE_NEWNET] = [16, 3, 0x40000000];
const [NLM_F_REQUEST, NLM_F_ACK, NLM_F_DUMP] = [1, 4, 0x300];
const [NLMSG_ERROR, NLMSG_DONE] = [2, 3];
const headerBytes = 16;

export const ownNamespace = '/proc/thread-self/ns/net';

function failure(call: string, errno: number): Error {
  const code = getSystemErrorName(-errno);
  return Object.assign(new Error(`${call}: ${code}`), { code });
}

function checked(call: string, result: number): number {
  if (result < 0) throw failure(call, koffi.errno());
  return result;
}

/** `undefined` after an error with one of these codes. */
export function tolerating<Result>(codes: string[], work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (codes.includes((error as NodeJS.ErrnoException).code ?? '')) return undefined;
    throw error;
  }
}

/** A socket stays in the namespace that it was made in. No other code runs until this thread is back. */
function socketIn(namespace: string, protocol: number): number {
  using opened = new DisposableStack();
  const [home, target] = [ownNamespace, namespace].map((path) =>
    opened.adopt(openSync(path, 'r'), closeSync),
  );
  checked('setns', setns(target, CLONE_NEWNET));
  opened.defer(() => void checked('setns', setns(home, CLONE_NEWNET)));
  // The kernel answers before `write` returns, so a read never needs to wait.
  return checked('socket', socket(AF_NETLINK, SOCK_RAW | constants.O_NONBLOCK, protocol));
}

const aligned = (bytes: number): number => (bytes + 3) & ~3;

/** No datagram of a dump is larger. */
const received = Buffer.alloc(32_768);

export interface Netlink extends Disposable {
  /** The bodies of the answers. Each is valid until the next is taken. Throws the kernel's error, with its `code`. */
  ask(type: number, body: Buffer, isDump?: boolean): Generator<Buffer, undefined>;
}

/** `namespace` is the file of a network namespace. */
export function openNetlink(namespace: string, protocol: number): Netlink {
  const fd = socketIn(namespace, protocol);
  return {
    *ask(type, body, isDump = false) {
      const header = Buffer.alloc(headerBytes);
      header.writeUInt32LE(headerBytes + body.length);
      header.writeUInt16LE(type, 4);
      header.writeUInt16LE(NLM_F_REQUEST | (isDump ? NLM_F_DUMP : NLM_F_ACK), 6);
      writeSync(fd, Buffer.concat([header, body]));
      for (;;)
        for (
          let [at, end] = [0, readSync(fd, received)];
          at < end;
          at += aligned(received.readUInt32LE(at))
        ) {
          const answer = received.subarray(at + headerBytes, at + received.readUInt32LE(at));
          if (![NLMSG_ERROR, NLMSG_DONE].includes(received.readUInt16LE(at + 4))) yield answer;
          else if (answer.readInt32LE() < 0) throw failure(`netlink request ${type}`, -answer.readInt32LE());
          else return undefined;
        }
    },
    [Symbol.dispose]: () => closeSync(fd),
  };
}

const NLA_F_NESTED = 0x8000;

export function attribute(type: number, value: Buffer | Buffer[]): Buffer {
  const content = Buffer.concat([value].flat());
  const whole = Buffer.alloc(aligned(4 + content.length));
  whole.writeUInt16LE(4 + content.length);
  whole.writeUInt16LE(Array.isArray(value) ? type | NLA_F_NESTED : type, 2);
  content.copy(whole, 4);
  return whole;
}

/** The value at a path of nested attribute types. */
export function attributeAt(list: Buffer, [type, ...rest]: number[]): Buffer | undefined {
  if (type === undefined) return list;
  for (let at = 0; at < list.length; at += aligned(list.readUInt16LE(at)))
    if ((list.readUInt16LE(at + 2) & ~NLA_F_NESTED) === type)
      return attributeAt(list.subarray(at + 4, at + list.readUInt16LE(at)), rest);
  return undefined;
}
