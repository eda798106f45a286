import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';

/** Installs Debian's Chromium where there is none on PATH. */
await ensurePrograms(['chromium'], console.log);
