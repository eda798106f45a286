import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, type TestContext } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { chromium, type Locator, type Page } from 'playwright-core';
import { findPrograms } from '../../services/cli/toolchain/find.ts';
import { until } from '../wait.ts';

export const sizes = { desk: { width: 1280, height: 800 }, phone: { width: 390, height: 844 } };

export interface Look {
  size?: keyof typeof sizes;
  scheme?: 'light' | 'dark';
}

/** Only there to end a broken test. */
export const limitMs = 180_000;

/** Starts Chromium for the tests of a file. A page that it opens fails its test by any error, and by asking anybody but its server. */
export async function openBrowser(): Promise<
  (t: TestContext, address: string, look?: Look) => Promise<Page>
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
      // The browser tells of each refusal of the server, too.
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

/** Waits until these are the texts, in this order. The page draws in several turns, so no single look at it counts. */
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

/** What the picture says of each member. */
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

/**
 * Shows that a view fits its screen. With PICTURES=docs/console its picture is written there; with its name in EVERY_LOOK besides, one of
 * each size in light and dark.
 */
export async function picture(page: Page, name: string): Promise<void> {
  const folder = process.env['PICTURES'];
  const fits = () => page.waitForFunction('document.documentElement.scrollWidth <= innerWidth');
  const take = async (file: string, fullPage: boolean) => {
    await page.evaluate('new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))');
    await page.screenshot({ path: join(folder ?? '', `${file}.png`), fullPage, animations: 'disabled' });
  };
  await fits();
  if (folder === undefined) return;
  await take(name, false);
  if (!process.env['EVERY_LOOK']?.split(',').includes(name)) return;
  const [before, wasDark] = [
    page.viewportSize(),
    await page.evaluate('matchMedia("(prefers-color-scheme: dark)").matches'),
  ];
  for (const [size, viewport] of Object.entries(sizes)) {
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.setViewportSize(viewport);
      await page.emulateMedia({ colorScheme });
      await page.locator(`html[data-mantine-color-scheme=${colorScheme}]`).waitFor();
      await fits();
      await take(`${name}.${size}.${colorScheme}`, true);
    }
  }
  await page.setViewportSize(before ?? sizes.desk);
  await page.emulateMedia({ colorScheme: wasDark ? 'dark' : 'light' });
}
