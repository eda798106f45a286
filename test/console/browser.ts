import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, type TestContext } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { chromium, type Locator, type Page } from 'playwright-core';
import { findPrograms } from '../../services/cli/toolchain/find.ts';
import { until } from '../support/wait.ts';

export const sizes = { desk: { width: 1280, height: 800 }, phone: { width: 390, height: 844 } };

export interface Poll {
  size?: keyof typeof sizes;
  scheme?: 'light' | 'dark';
}

/** Only there to end a broken test. */
export const limitMs = 180_000;

/** Starts Chromium for a test file. A page fails its test on any error, and on any request to another origin. */
export async function openBrowser(): Promise<
  (t: TestContext, address: string, look?: Poll) => Promise<Page>
> {
  const { paths } = await findPrograms(['chromium']);
  assert.ok(paths.chromium, 'there is no chromium on PATH; "npm test -- console" installs it');
  const browser = await chromium.launch({
    executablePath: paths.chromium,
    args: ['--disable-gpu', '--disable-quic'],
  });
  after(() => browser.close());
  return async (t, address, { size = 'desk', scheme = 'light' } = {}) => {
    const context = await browser.newContext({
      viewport: sizes[size],
      colorScheme: scheme,
      hasTouch: size === 'phone',
      reducedMotion: 'reduce',
    });
    context.setDefaultTimeout(limitMs);
    const page = await context.newPage();
    const faults: string[] = [];
    const own = address.startsWith('file:') ? address : `${new URL(address).origin}/`;
    page.on('pageerror', (error) => faults.push(error.stack ?? error.message));
    page.on('console', (message) => {
      // The browser also logs each HTTP error response.
      if (message.type() === 'error' && !message.text().startsWith('Failed to load resource'))
        faults.push(message.text());
    });
    page.on('request', (request) => {
      if (![own, 'data:', 'blob:'].some((start) => request.url().startsWith(start)))
        faults.push(`it asks ${request.url()}`);
    });
    t.after(async () => {
      await context.close();
      assert.deepEqual(faults, []);
    });
    await page.goto(address);
    return page;
  };
}

export const part = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('region', { name, exact: true });

export const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole('button', { name, exact: true });

/** Waits for these texts, in order. The page renders in several steps, so a single read is not enough. */
export async function untilTexts(all: Locator, wanted: string[]): Promise<void> {
  let texts: string[] = [];
  const isShown = async () => {
    texts = await all.filter({ visible: true }).allTextContents();
    return isDeepStrictEqual(texts, wanted);
  };
  await until(`the page shows ${wanted.join(', ')}`, isShown, limitMs).catch((cause: unknown) => {
    throw new Error(`the page shows ${texts.join(', ')}`, { cause });
  });
}

/** The diagram's text for each member. */
export const membersIn = (within: Locator): Promise<string[]> =>
  within
    .locator('.member')
    .evaluateAll((all) => all.map((each) => each.getAttribute('aria-label') ?? '').sort());

/** Drops a file on the page, as from a folder. */
export async function drop(page: Page, path: string): Promise<void> {
  await page.getByRole('banner').waitFor();
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [path], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, x: 200, y: 300, data });
  await session.detach();
}

/** After the last button the focus is on the body, whose text has everything. */
const focusedButton = '((it) => it?.ariaLabel ?? it?.textContent)(document.activeElement.closest("button"))';

/** Presses Tab until a button of that name has the focus. */
export async function tabTo(page: Page, name: RegExp): Promise<void> {
  for (let presses = 0; presses < 120; presses++) {
    await page.keyboard.press('Tab');
    if (name.test(String(await page.evaluate(focusedButton)))) return;
  }
  assert.fail(`Tab does not lead to ${name}`);
}

/** The page's CPU time for the work, which depends little on machine load. */
export async function costMs(page: Page, work: () => Promise<unknown>): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  await work();
  const { metrics } = await session.send('Performance.getMetrics');
  await session.detach();
  return Math.round((metrics.find(({ name }) => name === 'TaskDuration')?.value || assert.fail()) * 1000);
}

/** Overlays do not widen the page, so each is measured. */
const isFitting = `document.documentElement.scrollWidth <= innerWidth &&
  [...document.querySelectorAll('[role=dialog], [role=listbox]')]
    .map((each) => each.getBoundingClientRect())
    .every(({ left, right }) => left > -1 && right < innerWidth + 1)`;

/**
 * Checks that a view fits each screen size. PICTURES=docs/console writes a screenshot there; with EVERY_LOOK=1, one per
 * size in light and dark.
 */
export async function picture(page: Page, name: string): Promise<void> {
  const folder = process.env['PICTURES'];
  const drawn = () =>
    page.evaluate('new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))');
  const take = async (file: string, fullPage: boolean) => {
    await drawn();
    await page.screenshot({ path: join(folder ?? '', `${file}.png`), fullPage, animations: 'disabled' });
  };
  const turn = async (colorScheme: 'light' | 'dark') => {
    await page.emulateMedia({ colorScheme });
    await page.locator(`html[data-mantine-color-scheme=${colorScheme}]`).waitFor();
  };
  const own = page.viewportSize()?.width === sizes.desk.width ? 'desk' : 'phone';
  const isDark = await page.evaluate('matchMedia("(prefers-color-scheme: dark)").matches');
  if (folder !== undefined) await take(name, false);
  for (const size of [own === 'desk' ? 'phone' : 'desk', own] as const) {
    await page.setViewportSize(sizes[size]);
    await page.waitForFunction(`innerWidth === ${sizes[size].width} && ${isFitting}`);
    await drawn();
    if (folder === undefined || !process.env['EVERY_LOOK']) continue;
    for (const scheme of isDark ? (['light', 'dark'] as const) : (['dark', 'light'] as const)) {
      await turn(scheme);
      await take(`${name}.${size}.${scheme}`, (await page.getByRole('dialog').count()) === 0);
    }
  }
}
