import { open } from 'node:fs/promises';

const tailBytes = 8_192;

/** The last line of a process's log. For a JSON log, only its message. */
export async function lastLogLine(logPath: string): Promise<string | undefined> {
  let tail: string;
  try {
    tail = await readTail(logPath);
  } catch {
    // Without a log, the caller reports the exit code.
    return undefined;
  }
  const lines = tail.split('\n').filter((line) => line.trim() !== '');
  const last = lines.at(-1);
  return last === undefined ? undefined : saying(last);
}

/** The message of a log line, without time, level and other fields. */
export function saying(line: string): string {
  try {
    const fields = JSON.parse(line) as { msg?: unknown; reason?: unknown };
    const parts = [fields.msg, fields.reason].filter((part) => typeof part === 'string');
    if (parts.length > 0) return parts.join(': ');
  } catch {
    // Not JSON.
  }
  return line.trim().slice(0, 300);
}

async function readTail(path: string): Promise<string> {
  const file = await open(path, 'r');
  try {
    const { size } = await file.stat();
    const { buffer, bytesRead } = await file.read({
      buffer: Buffer.alloc(Math.min(size, tailBytes)),
      position: Math.max(0, size - tailBytes),
    });
    return buffer.toString('utf8', 0, bytesRead);
  } finally {
    await file.close();
  }
}
