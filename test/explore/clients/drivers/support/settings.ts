import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { ignore } from './scope.ts';

export type Setting = readonly [name: string, value: unknown];

export const settingsWithout = (omitted: RegExp[], settings: Setting[]): Record<string, string> =>
  Object.fromEntries(
    settings
      .filter(([name]) => !omitted.some((pattern) => pattern.test(name)))
      .map(([name, value]) => [name, String(value ?? '')]),
  );

export const dotted = (document: object, prefix = ''): Setting[] =>
  Object.entries(document).flatMap(([name, value]): Setting[] =>
    value?.constructor === Object || Array.isArray(value)
      ? dotted(value, `${prefix}${name}.`)
      : [[prefix + name, value]],
  );

/** Unlike `fetch`, it keeps no connection to a member that may be replaced. */
export async function getText(url: string): Promise<string> {
  const [response] = (await once(get(url, { agent: false }).on('error', ignore), 'response')) as [
    IncomingMessage,
  ];
  if (response.statusCode !== 200) throw new Error(`${url} answered ${response.statusCode}`);
  return text(response);
}
