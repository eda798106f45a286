import { createHash, timingSafeEqual } from 'node:crypto';
import { encode, Line, Push, type Reply } from '../resp.ts';
import {
  type Asked,
  infoOf,
  refusal,
  sentinelReply,
  sentinelVersion,
  switchChannel,
  switchMessage,
} from './answers.ts';

/** One client's connection to the Sentinel endpoint: its login, its protocol version and its subscriptions. It does no I/O. */

/** Lettuce has the most, with one pattern. Redisson has five channels. */
const maxSubscriptions = 32;
const maxNameLength = 128;

const ok = new Line('OK');
const wrongPassword = refusal('WRONGPASS invalid username-password pair or user is disabled.');

const hashOf = (text: string): Buffer => createHash('sha256').update(text).digest();

/** Only `*` and `?` are special. Each step narrows the set of positions, so no pattern backtracks. */
function matches(pattern: string, channel: string): boolean {
  let ends = [0];
  for (const sign of pattern) {
    const [first] = ends;
    if (first === undefined) return false;
    ends =
      sign === '*'
        ? Array.from({ length: channel.length - first + 1 }, (_, index) => first + index)
        : ends
            .filter((at) => at < channel.length && (sign === '?' || sign === channel[at]))
            .map((at) => at + 1);
  }
  return ends.includes(channel.length);
}

export class Session {
  /** The client has sent QUIT. */
  hasQuit = false;
  readonly #asked: Asked;
  readonly #id: number;
  readonly #passwords: (() => string[]) | undefined;
  readonly #subscriptions = { subscribe: new Set<string>(), psubscribe: new Set<string>() };
  #protocol: 2 | 3 = 2;
  #isLoggedIn: boolean;

  /** Without `passwords`, no login is needed. */
  constructor(asked: Asked, id: number, passwords: (() => string[]) | undefined) {
    [this.#asked, this.#id, this.#passwords] = [asked, id, passwords];
    this.#isLoggedIn = passwords === undefined;
  }

  answer([command = '', ...args]: string[]): string {
    const word = command.toLowerCase();
    const isOpen = this.#isLoggedIn || ['auth', 'hello', 'quit'].includes(word);
    return this.#encoded(isOpen ? this.#replies(word, args) : [refusal('NOAUTH Authentication required.')]);
  }

  /** What this client gets when the primary has changed. */
  switched(): string {
    const { subscribe, psubscribe } = this.#subscriptions;
    const message = [switchChannel, switchMessage(this.#asked)];
    return this.#encoded([
      ...(subscribe.has(switchChannel) ? [new Push('message', ...message)] : []),
      ...[...psubscribe]
        .filter((pattern) => matches(pattern, switchChannel))
        .map((pattern) => new Push('pmessage', pattern, ...message)),
    ]);
  }

  #encoded(replies: Reply[]): string {
    return replies.map((reply) => encode(reply, this.#protocol)).join('');
  }

  get #count(): number {
    return this.#subscriptions.subscribe.size + this.#subscriptions.psubscribe.size;
  }

  #replies(word: string, args: string[]): Reply[] {
    const [first = ''] = args;
    switch (word) {
      case 'auth':
        return [this.#logIn(args.length > 1 ? first : 'default', args.at(-1) ?? '') ? ok : wrongPassword];
      case 'hello':
        return [this.#hello(args)];
      case 'quit':
        this.hasQuit = true;
        return [ok];
      case 'ping':
        if (this.#protocol === 2 && this.#count > 0) return [['pong', first]];
        return [args.length > 0 ? first : new Line('PONG')];
      case 'echo':
        return [first];
      case 'client':
        if (/^id$/i.test(first)) return [this.#id];
        return [
          /^set(name|info)$/i.test(first) ? ok : refusal(`ERR unknown subcommand '${first.slice(0, 64)}'`),
        ];
      case 'command':
        return [[]];
      case 'role':
        return [['sentinel', [this.#asked.settings.masterName]]];
      case 'info':
        return [infoOf(this.#asked)];
      case 'sentinel':
        return [sentinelReply(this.#asked, args)];
      case 'subscribe':
      case 'psubscribe':
        return this.#subscribe(word, args);
      case 'unsubscribe':
        return this.#unsubscribe(word, this.#subscriptions.subscribe, args);
      case 'punsubscribe':
        return this.#unsubscribe(word, this.#subscriptions.psubscribe, args);
      default:
        return [refusal(`ERR unknown command '${word.slice(0, 64)}': this is the Sentinel port`)];
    }
  }

  /** Without a password any login passes, because some clients send Sentinel the one for the data. */
  #logIn(username: string, password: string): boolean {
    const isValid =
      !this.#passwords ||
      (username === 'default' &&
        this.#passwords().some((each) => timingSafeEqual(hashOf(each), hashOf(password))));
    this.#isLoggedIn ||= isValid;
    return isValid;
  }

  #hello([version = String(this.#protocol), ...options]: string[]): Reply {
    if (version !== '2' && version !== '3') return refusal('NOPROTO unsupported protocol version');
    // The login comes before or after SETNAME and its argument.
    const [option = '', username = '', password = ''] = options.slice(
      /^setname$/i.test(options[0] ?? '') ? 2 : 0,
    );
    if (/^auth$/i.test(option) && !this.#logIn(username, password)) return wrongPassword;
    if (!this.#isLoggedIn)
      return refusal(
        'NOAUTH HELLO must be called with the client already authenticated, or with its AUTH option',
      );
    this.#protocol = version === '3' ? 3 : 2;
    const fields = { server: 'redis', version: sentinelVersion, proto: this.#protocol, id: this.#id };
    return new Map<string, Reply>(Object.entries({ ...fields, mode: 'sentinel', modules: [] }));
  }

  #subscribe(word: 'subscribe' | 'psubscribe', names: string[]): Reply[] {
    const own = this.#subscriptions[word];
    if (names.length === 0) return [refusal(`ERR wrong number of arguments for '${word}' command`)];
    const added = new Set(names).difference(own);
    if (this.#count + added.size > maxSubscriptions || names.some(({ length }) => length > maxNameLength))
      return [refusal(`ERR at most ${maxSubscriptions} subscriptions, of ${maxNameLength} characters each`)];
    return names.map((name) => {
      own.add(name);
      return new Push(word, name, this.#count);
    });
  }

  #unsubscribe(word: string, own: Set<string>, given: string[]): Reply[] {
    const names = given.length > 0 ? given : [...own];
    if (names.length === 0) return [new Push(word, null, this.#count)];
    return names.map((name) => {
      own.delete(name);
      return new Push(word, name, this.#count);
    });
  }
}
