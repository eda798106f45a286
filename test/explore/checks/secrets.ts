import type { Finding } from './finding.ts';
import { entriesOf, type Seen } from './objects.ts';

/** Check 6. A secret is recognized by a run of letters and digits in it, which no quoting or escaping changes. */
export interface SecretSearch {
  /** Remembers the passwords and private keys of a Secret, also after they have changed. */
  learn(secret: Seen): void;
  search(place: string, text: string): Finding[];
}

/** The second line of a key in PEM is unlike that of any other key. */
const marksOf = (value: string): string[] =>
  value.startsWith('-----')
    ? value.split('\n').slice(2, 3)
    : [...value.matchAll(/[a-z0-9]{10,}/gi)].map(([mark]) => mark);

export function createSecretSearch(planted: string): SecretSearch {
  const marks = new Map([[planted, 'a variable of spec.pod.env']]);
  return {
    learn(secret) {
      for (const [key, value] of Object.entries(entriesOf(secret))) {
        if (!/^(password|members(-\w+)?|next|previous)$|\bkey$/.test(key)) continue;
        for (const mark of marksOf(value))
          if (!marks.has(mark)) marks.set(mark, `"${key}" of Secret ${secret.metadata.name}`);
      }
    },
    search: (place, text) =>
      [...marks]
        .filter(([mark]) => text.includes(mark))
        .map(([mark, what]) => {
          const at = text.indexOf(mark);
          const before = JSON.stringify(text.slice(Math.max(0, at - 120), at));
          return { rule: 'secret-shown', evidence: `${what} is in ${place}, after ${before}` };
        }),
  };
}
