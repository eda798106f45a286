import { patchBetween } from '../../../libs/kube/merge-patch.ts';
import type { Fields } from '../checks/objects.ts';
import { merged } from '../engines.ts';

export interface AppliedEdit {
  patch: Fields;
  isBad: boolean;
}

/** The spec as its owner wants it: the first one, and the edits since. If the API server refuses a change, it stays as it was. */
export class Spec {
  edits: AppliedEdit[] = [];
  /** By docs/operations/storage.md, PVCs keep a class that is removed from the spec. */
  hasNamedClass = false;
  #base: Fields;
  readonly #send: (patch: Fields) => Promise<unknown>;

  constructor(base: Fields, send: (patch: Fields) => Promise<unknown>) {
    this.#base = base;
    this.#send = send;
  }

  current(base = this.#base, edits = this.edits): Fields {
    return merged(base, ...edits.map(({ patch }) => patch));
  }

  add(patch: Fields, isBad: boolean): Promise<void> {
    this.hasNamedClass ||= !isBad && /"(class|storageClassName)":/.test(JSON.stringify(patch));
    return this.#become(this.#base, [...this.edits, { patch, isBad }]);
  }

  revert(isReverted: (edit: AppliedEdit) => boolean): Promise<void> {
    return this.#become(
      this.#base,
      this.edits.filter((edit) => !isReverted(edit)),
    );
  }

  /** An edit that no revert takes back. */
  keep(patch: Fields): Promise<void> {
    return this.#become(merged(this.#base, patch), this.edits);
  }

  async #become(base: Fields, edits: AppliedEdit[]): Promise<void> {
    await this.#send(patchBetween(this.current(), this.current(base, edits)));
    [this.#base, this.edits] = [base, edits];
  }
}
