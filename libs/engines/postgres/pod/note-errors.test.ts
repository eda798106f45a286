import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { script } from '../../../sdk/plan.ts';

const error = 'duplicate key value violates unique constraint "a\\b"';
const exit = 'background worker "logical replication apply worker" (PID 7) exited with exit code 1';

const formats: Record<string, (severity: string, message: string) => string> = {
  text: (severity, message) => `2026-01-01 00:00:00.000 UTC [7] ${severity}:  ${message}`,
  json: (severity, message) => JSON.stringify({ pid: 7, error_severity: severity, message, query_id: 0 }),
};

for (const [format, line] of Object.entries(formats))
  test(`the error of a logical replication worker is found in a ${format} log`, (t) => {
    const cwd = mkdtempSync(join(tmpdir(), 'quorate-log-'));
    t.after(() => rmSync(cwd, { recursive: true }));
    writeFileSync(join(cwd, 'settings.conf'), '');
    const input = `${line('ERROR', error)}\n${line('LOG', exit)}\n`;
    const text = `${script('libs/engines/postgres/pod/note-errors.sh')}\nnote_errors`;
    assert.equal(execFileSync('sh', ['-c', text, 'member', 'later'], { cwd, input }).toString(), input);
    assert.equal(readFileSync(join(cwd, 'replication-error'), 'utf8'), `${error}\n`);
  });
