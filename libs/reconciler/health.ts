import { z } from 'zod';
import type { Engine, ReplicationLink } from './contract.ts';

/**
 * A cluster's health in terms that all databases share. A reconcile records it beside the plan, and the observer writes
 * it to the status, where the fleet metrics read it. So they need no state of their own. No plan depends on it. Pure.
 */

const member = z.object({
  name: z.string().describe('Member name.'),
  role: z.string().optional().describe('Role that the member reports. Absent if it does not respond.'),
  replication: z
    .enum(['InSync', 'Behind', 'Disconnected'])
    .optional()
    .describe('State of a replica. Absent for a primary, or if unknown.'),
  lag: z
    .object({
      over: z.number().describe('Lower bound, a power of ten.'),
      unit: z.enum(['seconds', 'entries', 'bytes']).describe('What the database measures.'),
    })
    .optional()
    .describe('Replication lag of a member that is behind, if the database reports it.'),
  volume: z
    .object({
      usedBytes: z.number().describe('Used space, rounded up.'),
      capacityBytes: z.number().describe('Size of the volume.'),
    })
    .optional()
    .describe("Use of the member's volume."),
});

/** Fields of the status, too. */
export const healthFields = {
  topology: z.array(member).optional().describe('Role, replication state and volume use of each member.'),
  faultTolerance: z
    .number()
    .int()
    .optional()
    .describe(
      'How many more members may be lost before the cluster is unavailable. Negative if it is already unavailable.',
    ),
  certificate: z
    .object({
      notBefore: z.string().describe('Start of its validity.'),
      notAfter: z.string().describe('End of its validity.'),
    })
    .optional()
    .describe('The certificate or CA certificate that expires first.'),
};

export const healthSchema = z.object({
  ...healthFields,
  writes: z
    .enum(['Committing', 'Unsure', 'Paused'])
    .optional()
    .describe(
      'Whether the members would commit a write. `Unsure`: they may still wait for a member that does not respond.',
    ),
  processes: z
    .record(
      z.string(),
      z.object({
        id: z.string().describe('Changes when the process restarts.'),
        state: z.string().optional().describe('Its state in the health model, e.g. `serving` or `silent`.'),
        isDrained: z.literal(true).optional().describe('Its pod is terminating on a cordoned node.'),
        isFenced: z.literal(true).optional().describe('It acknowledges no writes, whatever role it reports.'),
      }),
    )
    .describe("Each member's process, by name."),
});

export type Health = z.infer<typeof healthSchema>;

export type MemberHealth = z.infer<typeof member>;

/** What `Engine.vitals` adds to the roles, ties, volumes and margin. */
export interface Vitals {
  processes: Health['processes'];
  writes?: Health['writes'];
  /** The validity of the certificate that expires first, in Unix milliseconds. */
  certificate?: { fromMs: number; untilMs: number } | undefined;
}

const states = { 'in step': 'InSync', behind: 'Behind', 'cut off': 'Disconnected' } as const;

const replicationOf = ({ lag, behind }: ReplicationLink = {}): Partial<MemberHealth> => ({
  ...(lag && { replication: states[lag] }),
  ...(behind && { lag: behind }),
});

/** `undefined` for a kind that has no members. */
export function healthOf(engine: Engine, facts: unknown): Health | undefined {
  if (!engine.vitals) return undefined;
  const { processes, writes, certificate } = engine.vitals(facts);
  const [roles = {}, ties = {}, volumes = {}] = [
    engine.roles?.(facts),
    engine.ties?.(facts),
    engine.volumes?.(facts),
  ];
  const margin = engine.margin?.(facts);
  const topology = Object.keys(processes)
    .sort()
    .map((name): MemberHealth => {
      const [role, volume] = [roles[name], volumes[name]];
      return {
        name,
        ...(role && { role }),
        ...replicationOf(ties[name]),
        ...(volume && { volume }),
      };
    });
  return {
    processes,
    ...(writes && { writes }),
    ...(topology.length > 0 && { topology }),
    ...(margin && { faultTolerance: margin.serving - margin.needed }),
    ...(certificate && {
      certificate: {
        notBefore: new Date(certificate.fromMs).toISOString(),
        notAfter: new Date(certificate.untilMs).toISOString(),
      },
    }),
  };
}
