import { entriesOf } from '../../../libs/members/auth/password.ts';
import { askServer } from './redis-keys.ts';
import { addressesOf, type RunningCluster } from './running-cluster.ts';

/** Sets a password and then rotates it, while clients write. `tell` passes them the published password. */
export async function changesPassword(
  living: RunningCluster,
  tell: (password: string) => void,
): Promise<void> {
  const { seen, name, lifecycle, patch, until, pods, settles, servesAll, trusted } = living;
  const count = pods().length;
  const allAnswer = async (password: string | undefined, answer: RegExp) => {
    const coming = { timeoutMs: 3000, tls: trusted(), password };
    const asked = addressesOf(pods(), lifecycle.port).map((each) =>
      askServer(each, coming, 'PING').catch(String),
    );
    return (await Promise.all(asked)).filter((each) => answer.test(String(each))).length === count;
  };
  const reported = async () => entriesOf(await seen.stage.get('secret', `${name}-app`))['password'];

  let before: string | undefined;
  for (const turn of ['first', 'second']) {
    const [secret, password] = [`${name}-${turn}`, `the ${turn} one`];
    await seen.stage.apply({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: secret },
      stringData: { password },
    });
    await patch({ password: { secret } });
    await until(`applications are told the ${turn} password`, async () => (await reported()) === password);
    tell(password);
    await until(`each member takes the ${turn} password`, () => allAnswer(password, /^PONG$/));
    await until('each member refuses who comes as before', () => allAnswer(before, /NOAUTH|WRONGPASS/));
    await settles(count);
    await servesAll();
    before = password;
  }
}
