/** Values by a member's address, which are forgotten so long after they were set. */
export function expiring<Value>(keptMs: number) {
  const entries = new Map<string, { value: Value; untilMs: number }>();
  return {
    get(address: string, nowMs: number): Value | undefined {
      // The map is in the order of its times.
      for (const [each, { untilMs }] of entries) {
        if (untilMs > nowMs) break;
        entries.delete(each);
      }
      return entries.get(address)?.value;
    },
    delete: (address: string): boolean => entries.delete(address),
    set(address: string, value: Value, nowMs: number): void {
      entries.delete(address);
      entries.set(address, { value, untilMs: nowMs + keptMs });
    },
  };
}

/** Longer than any cluster goes without a poll or a reconcile that needs the entry. */
const unusedMs = 10 * 60_000;

/** A map that forgets unused entries, because no worker learns of every deleted pod and cluster. */
export class RecentlyUsed<Value> extends Map<string, Value> {
  /** In the order of these times. */
  readonly #usedMs = new Map<string, number>();

  override get(key: string): Value | undefined {
    if (this.has(key)) this.#use(key);
    return super.get(key);
  }

  override set(key: string, value: Value): this {
    this.#use(key);
    return super.set(key, value);
  }

  #use(key: string): void {
    const nowMs = performance.now();
    this.#usedMs.delete(key);
    this.#usedMs.set(key, nowMs);
    for (const [each, atMs] of this.#usedMs) {
      if (nowMs - atMs < unusedMs) break;
      this.#usedMs.delete(each);
      this.delete(each);
    }
  }
}
