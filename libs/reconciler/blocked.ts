import { z } from 'zod';

/** By this annotation of its resource, a person accepts what a cluster has lost for good. Its value names that, and nothing else. */
export const acceptLossAnnotation = 'quorate.io/accept-loss';

/** Why a plan does not go on. */
export const blockedSchema = z.object({
  rule: z.string().describe('The rule that blocks progress.'),
  evidence: z.string().describe('What Quorate observed.'),
  action: z.string().describe('What you can do to unblock the cluster.'),
  loss: z
    .string()
    .optional()
    .describe(
      'What is permanently lost, if the cluster can continue without it. To accept the loss, set the annotation ' +
        `${acceptLossAnnotation} to this value.`,
    ),
});

/** The same as it stands in the status, and of what is only planned, in `quorate plan`. */
export const standingBlock = blockedSchema.extend({
  since: z.string().describe('When the cluster became blocked for this reason.'),
});

export type Blocked = z.infer<typeof blockedSchema>;
export type StandingBlock = z.infer<typeof standingBlock>;

/** The most characters of an event's message that the Kubernetes API takes. */
const longestText = 1024;

const order = ['rule', 'evidence', 'since', 'action'] as const;

const labels: Record<(typeof order)[number], string> = {
  rule: 'Rule',
  evidence: 'Evidence',
  since: 'Since',
  action: 'What you can do',
};

/** One line with all four parts. Where it would be too long for an event, the evidence gives way. */
export function blockedText(parts: StandingBlock): string {
  const line = (evidence: string) =>
    order.map((part) => `${labels[part]}: ${part === 'evidence' ? evidence : parts[part]}.`).join(' ');
  const whole = line(parts.evidence);
  const excess = whole.length - longestText;
  return excess <= 0 ? whole : line(`${parts.evidence.slice(0, -excess - 1)}…`);
}

/** Each part on a line of its own, for terminals. */
export const blockedLines = (parts: StandingBlock): string[] =>
  order.map((part) => `${labels[part]}: ${parts[part]}`);
