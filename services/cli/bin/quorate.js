#!/usr/bin/env node
// What npm links as quorate, kubectl-quorate and kubectl_complete-quorate. It is JavaScript, so that Node 20 can start it.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';

if (Number.parseInt(process.versions.node, 10) >= 26) {
  // A checkout has the sources, and the package what is compiled of them.
  const source = new URL('../main.ts', import.meta.url);
  await import(existsSync(source) ? source.href : '../../../dist/services/cli/main.js');
} else {
  const child = spawn(newerNode(), process.argv.slice(1), { stdio: 'inherit' });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => child.kill(signal));
  child.on('exit', (code) => process.exit(code ?? 1));
}

/** npm installs it beside Quorate, as an optional dependency. */
function newerNode() {
  try {
    return createRequire(import.meta.url).resolve(`node-${process.platform}-${process.arch}/bin/node`);
  } catch {
    console.error(
      `quorate: this is Node ${process.versions.node}. Quorate needs Node 26, which it brings only on Linux.`,
    );
    process.exit(1);
  }
}
