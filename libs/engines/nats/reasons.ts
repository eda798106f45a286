import type { ReasonList } from '../../sdk/plan.ts';

export const natsReasons = {
  'Pods, volumes and nodes': {
    StoreLimitRaised: 'A member restarts after an automatic expansion, to raise `max_file_store`.',
  },
  'Member recovery': {
    StreamStuck: "A stream's replica does not catch up. `quorate recover` copies it again.",
    Voiceless: "A member's peers receive nothing from it, so the member is restarted.",
  },
  'Spec and Kubernetes API': {
    MembersRefused: '`spec.members` would turn a single NATS server into a cluster, or the reverse.',
  },
  'TLS, users and hooks': {
    TlsNeedsRestart: 'A change of `spec.tls` needs a restart of all members at once.',
  },
  'Restores and drills': {
    StartingAfterLoad: 'Members restart once after a restore, before clients are admitted.',
  },
} satisfies ReasonList;
