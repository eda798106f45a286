import { closeSync, openSync, readdirSync, readFileSync, writeSync } from 'node:fs';
import { messageOf } from '../../../libs/errors/catalogue.ts';
import { until } from '../../support/wait.ts';
import { type Code, findVdsoFunction } from './vdso.ts';

/**
 * Skews the wall clock of a running Go program (negative: behind). Go calls the vDSO directly, bypassing libc, so this
 * patches the vDSO function. As with a debugger's breakpoint, the page is copied on write: the patch affects only this
 * process and ends with it.
 */
export async function setProcessClock(pid: number, skewSeconds: number): Promise<void> {
  if (process.arch !== 'x64')
    throw new Error(`a member's clock can be set on x86-64 alone, not ${process.arch}`);
  const memory = openMemory(pid);
  try {
    const clock = findVdsoFunction(pid, memory, '__vdso_clock_gettime');
    const routine = skewedClock(skewSeconds);
    if (clock.sizeBytes < routine.length)
      throw new Error(`the vDSO's clock_gettime has ${clock.sizeBytes} bytes, ${routine.length} are needed`);
    await until(`no thread of process ${pid} is reading the clock`, () =>
      whileStopped(pid, () => {
        if (threadsOf(pid).some((thread) => isIn(clock, thread))) return false;
        return writeSync(memory, routine, 0, routine.length, clock.address) === routine.length;
      }),
    );
  } finally {
    closeSync(memory);
  }
}

/** `/proc/PID/mem`, which can write even to read-only mappings (proc(5)). */
function openMemory(pid: number): number {
  try {
    return openSync(`/proc/${pid}/mem`, 'r+');
  } catch (error) {
    const rights = 'only root, or who runs the sandbox and is not kept from ptrace(2), can set its clock';
    throw new Error(`the memory of process ${pid} cannot be opened: ${rights}: ${messageOf(error)}`, {
      cause: error,
    });
  }
}

/**
 * `clock_gettime(edi, rsi)` in machine code: makes the syscall, then adds the skew for CLOCK_REALTIME (0) only. It
 * clobbers only caller-saved registers of the System V ABI, which Go follows here (runtime/time_linux_amd64.s).
 */
function skewedClock(skewSeconds: number): Buffer {
  const add = Buffer.from([0x48, 0x81, 0x06, 0, 0, 0, 0]);
  add.writeInt32LE(skewSeconds, 3);
  return Buffer.from([
    ...[0xb8, 228, 0, 0, 0], // mov eax, 228: the number of clock_gettime
    ...[0x0f, 0x05], // syscall
    ...[0x85, 0xff], // test edi, edi
    ...[0x75, add.length], // jne to the end
    ...add, // add qword ptr [rsi], seconds
    0xc3, // ret
  ]);
}

/** Does the work with all threads stopped. A process that was already frozen also resumes afterwards. */
async function whileStopped<Result>(pid: number, work: () => Result): Promise<Result> {
  process.kill(pid, 'SIGSTOP');
  try {
    const isStopped = (thread: string) => /\) T /.test(readFileSync(`${thread}/stat`, 'utf8'));
    await until(`process ${pid} stops`, () => threadsOf(pid).every(isStopped));
    return work();
  } finally {
    process.kill(pid, 'SIGCONT');
  }
}

const threadsOf = (pid: number): string[] =>
  readdirSync(`/proc/${pid}/task`).map((thread) => `/proc/${pid}/task/${thread}`);

/** Whether the thread's next instruction is part of the code. */
function isIn({ address, sizeBytes }: Code, thread: string): boolean {
  const next = Number(readFileSync(`${thread}/syscall`, 'utf8').trim().split(' ').at(-1));
  return next >= address && next < address + sizeBytes;
}
