import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { readPage } from '../../services/console/server/page.ts';

/** Installs Debian's Chromium where there is none on PATH, and builds the page once for all test files. */
await Promise.all([ensurePrograms(['chromium'], console.log), readPage()]);
