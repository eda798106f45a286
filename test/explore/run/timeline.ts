type Source = 'step' | 'result' | 'client' | 'status' | 'pods' | 'FOUND';

/** What was done, what clients saw and what the status said, in order. */
export class Timeline {
  readonly lines: string[] = [];
  readonly #last = new Map<string, string>();
  readonly #onLine: (line: string) => void;

  constructor(onLine: (line: string) => void) {
    this.#onLine = onLine;
  }

  add(source: Source, text: string): void {
    const line = `${new Date().toISOString().slice(11, 19)} ${source.padEnd(6)} ${text.replace(/\s+/g, ' ').slice(0, 700)}`;
    this.lines.push(line);
    this.#onLine(line);
  }

  /** Adds a line if the state of the subject has changed. */
  track(source: Source, subject: string, state: string, text = state): void {
    if ((this.#last.get(subject) ?? '') !== state) this.add(source, text);
    this.#last.set(subject, state);
  }
}
