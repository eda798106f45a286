import { z } from 'zod';

/** With this annotation, a user accepts a permanent loss. The value must name exactly that loss. */
export const acceptLossAnnotation = 'quorate.io/accept-loss';

/** Why a plan cannot proceed. */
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
  recovery: z
    .object({
      does: z.string().describe('What Quorate does if you accept the loss.'),
      loses: z.string().describe('The data that is discarded if you accept the loss.'),
    })
    .optional()
    .describe('Set if accepting the loss discards data that still exists.'),
});

/** As shown in the status and by `quorate plan`. */
export const blockedStatus = blockedSchema.extend({
  since: z.string().describe('When the cluster became blocked for this reason.'),
});

export type Blocked = z.infer<typeof blockedSchema>;
export type BlockedStatus = z.infer<typeof blockedStatus>;

/** The Kubernetes API's length limit for an Event message. */
const longestText = 1024;

const order = ['rule', 'evidence', 'since', 'action'] as const;

const labels: Record<(typeof order)[number], string> = {
  rule: 'Rule',
  evidence: 'Evidence',
  since: 'Since',
  action: 'What you can do',
};

/** All four parts on one line. The evidence is truncated to fit an Event. */
export function blockedText(parts: BlockedStatus): string {
  const line = (evidence: string) =>
    order.map((part) => `${labels[part]}: ${part === 'evidence' ? evidence : parts[part]}.`).join(' ');
  const whole = line(parts.evidence);
  const excess = whole.length - longestText;
  return excess <= 0 ? whole : line(`${parts.evidence.slice(0, -excess - 1)}…`);
}

/** One part per line, for terminals. */
export const blockedLines = (parts: BlockedStatus): string[] =>
  order.map((part) => `${labels[part]}: ${parts[part]}`);
