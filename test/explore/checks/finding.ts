/** What the explorer holds against Quorate, each with the number of its check in docs/development/explorer.md. */
export const checkOf = {
  'write-lost': 1,
  'writes-conflict': 1,
  'deleted-returns': 1,
  'copy-differs': 1,
  'restore-differs': 1,
  'writes-stopped': 2,
  'connection-stuck': 2,
  'stale-read': 2,
  'deposed-serves': 2,
  'available-untrue': 3,
  'unavailable-untrue': 3,
  'ready-untrue': 3,
  'spec-applied-untrue': 3,
  'disk-unnamed': 3,
  'never-ready': 4,
  'advice-fails': 4,
  'operation-fails': 4,
  'revert-differs': 5,
  'outside-window': 6,
  'secret-shown': 6,
  'copy-acts': 6,
  'right-gained': 6,
  'stranger-admitted': 6,
  'traffic-readable': 6,
  'needless-failover': 7,
  'needless-restart': 7,
  'needless-replacement': 7,
  'done-twice': 7,
  'plan-misses': 8,
  'plan-invents': 8,
  'exit-code-untrue': 8,
  'status-hides': 8,
  'cause-wrong': 9,
  'pause-untrue': 9,
} as const;

export type Rule = keyof typeof checkOf;

export interface Finding {
  rule: Rule;
  evidence: string;
}

/** The first few, and how many more there are. */
export const some = (items: string[], most = 4): string =>
  [...items.slice(0, most), ...(items.length > most ? [`${items.length - most} more`] : [])].join('; ');
