import { patchSeen } from '../../../members/steps/objects.ts';
import { type MemberTls, tlsAnnotation } from '../../../members/tls/certificates.ts';
import type { ActContext, StepAction, StepOutcome } from '../../../reconciler/contract.ts';
import { sortedJson } from '../../../reconciler/digest.ts';
import type { RedisNode } from '../client/client.ts';

/** The steps by which members come to speak TLS in another way while they run. */

export interface TurnTls {
  /** How these speak TLS from now on, also when they start again. */
  pods: { name: string; uid: string; tls: MemberTls }[];
  /** Who is told while it runs. */
  servers: { ip: string; isSecure: boolean }[];
}

export interface ReadCertificate {
  ip: string;
  /** Of its certificate, in its pod. */
  path: string;
}

type At = (ip: string, context: ActContext, run: (node: RedisNode) => Promise<void>) => Promise<void>;

export const tlsSteps = (at: At): Record<string, StepAction> => ({
  /** Their pods first: what is cut off then is seen, and gone on with. */
  async turnTls({ pods, servers }: TurnTls, context): Promise<StepOutcome> {
    const noted = await Promise.all(
      pods.map(({ name, uid, tls }) =>
        patchSeen(
          'pod',
          name,
          { metadata: { uid, annotations: { [tlsAnnotation]: sortedJson(tls) } } },
          context,
        ),
      ),
    );
    const obstacle = noted.find(({ outcome }) => outcome !== 'done');
    if (obstacle) return obstacle;
    const told = await Promise.allSettled(
      servers.map(({ ip, isSecure }) => at(ip, context, (node) => node.secure(isSecure))),
    );
    const failed = told.find((each) => each.status === 'rejected');
    if (failed) throw failed.reason;
    return { outcome: 'done' };
  },

  // Redis reads all its files for TLS again when one of them is set, also to the same path. Connections stay.
  async readCertificate({ ip, path }: ReadCertificate, context): Promise<StepOutcome> {
    await at(ip, context, (node) => node.configure(new Map([['tls-cert-file', path]])));
    return { outcome: 'done' };
  },
});
