import type { ReasonList } from '../../sdk/internal/plan.ts';

export const etcdReasons = {
  'Healthy states': {
    MembersAnswer: 'Every voting member is reachable.',
    Quorum: 'A majority of the voting members is healthy.',
  },
  'Bootstrap and stored state': {
    NotBootstrapped: 'The cluster is new. Its initial members are created.',
    RestoreStalled: 'The snapshot restore has not finished in an hour. Its pod is recreated.',
    Seeding: 'The initial members have not reached quorum yet. Missing ones are recreated.',
  },
  'Member recovery': {
    ClaimGoing: "A running member's PVC is being deleted, so the member is replaced.",
    MemberLost: 'A member has lost its data. It is removed, and a new member replaces it.',
    MemberReturning: "A member's pod is missing, and is recreated with its PVC.",
    MembersDisagree: 'Members report different membership lists. Quorate waits.',
    MemberStarting: 'A voting member was added, and has not started yet.',
    MemberUnhealthy: 'A voting member is unreachable. Quorate waits.',
    NotListed: 'A pod or PVC belongs to a removed member, and is deleted.',
  },
  'Data loss': {
    DataCorrupt: 'A member has raised the alarm CORRUPT.',
    QuorumLost:
      'Fewer than a majority of the voting members are reachable. While enough of them are only starting, the cluster is not blocked.',
  },
  Scaling: {
    LearnerJoining: 'A learner is catching up, and is then promoted to a voter.',
    ScaleIn: 'A member is being removed.',
    ScaleOut: 'A member is being added.',
  },
  'Rolling updates, settings and versions': {
    ImageHoldsOtherVersion: 'An upgraded member does not run the version that its image tag names.',
    SettingsCorrected: 'A member that fails to start is recreated with the corrected spec.',
    UpgradeComplete: 'Every member runs the new version.',
  },
  'TLS, users and hooks': {
    AddressesChanging: 'Peer URLs are being switched to or from TLS.',
    AuthenticationOn: 'Authentication is enabled in the database, and Quorate has no credentials.',
  },
  Maintenance: {
    DatabaseFragmented: 'More than half of a database file is free, so the member is defragmented.',
    DatabaseFull: 'The database has reached its quota, and rejects writes.',
    DatabaseNotShrunk: "Defragmentation did not shrink the file. Check the member's log and disk space.",
    DatabaseShrunk: 'Defragmentation succeeded.',
    RoomUncounted:
      'A full member has not accounted for its last compaction. Quorate resets the alarm to make it do so.',
  },
  Backups: {
    MadeBefore: 'The archived operator has already made this backup.',
  },
} satisfies ReasonList;
