import { zookeeperError } from '../errors.ts';
import { int, type Session, text, types } from './session.ts';

interface Entry {
  permissions: number;
  /** `scheme:id` */
  who: string;
}

const [admin, all] = [16, 31];
const [everybody, app] = ['world:anyone', 'sasl:app'];

/** The version of the ACL in a `Stat`. */
const aclVersionAt = 40;

/** Moves the admin permission on `/` from everybody to the user `app`, or back. Other entries stay. */
export async function protectRoot(session: Session, isProtected: boolean): Promise<void> {
  async function ask(type: number, ...parts: Buffer[]): Promise<Buffer> {
    const { code, body } = await session.request(type, Buffer.concat([text('/'), ...parts]));
    if (code !== 0) throw zookeeperError('ZOOKEEPER_REFUSED', `the ACL of /: error ${code}`);
    return body;
  }
  const { entries, version } = parsed(await ask(types.getAcl));
  const has = (who: string, bit: number) =>
    entries.some((each) => each.who === who && each.permissions & bit);
  if (isProtected ? !has(everybody, admin) : !has(app, admin) || !has(everybody, all)) return;
  const changed = entries
    .filter(({ who }) => who !== app)
    .map(({ who, permissions }) => {
      const moved = isProtected ? permissions & ~admin : permissions | admin;
      return { who, permissions: who === everybody ? moved : permissions };
    })
    .concat(isProtected ? { who: app, permissions: all } : []);
  await ask(types.setAcl, int(changed.length), ...changed.flatMap(encoded), int(version));
}

function encoded({ permissions, who }: Entry): Buffer[] {
  const colon = who.indexOf(':');
  return [int(permissions), text(who.slice(0, colon)), text(who.slice(colon + 1))];
}

function parsed(body: Buffer): { entries: Entry[]; version: number } {
  let at = 0;
  const take = (bytes: number): Buffer => {
    at += bytes;
    return body.subarray(at - bytes, at);
  };
  const number = (): number => take(4).readInt32BE();
  const word = (): string => take(Math.max(0, number())).toString();
  const entries = Array.from({ length: number() }, () => ({
    permissions: number(),
    who: `${word()}:${word()}`,
  }));
  return { entries, version: body.readInt32BE(at + aclVersionAt) };
}
