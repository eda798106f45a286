import { isFields } from '../../kube/merge-patch.ts';
import type { KubeObject } from '../../kube/object.ts';

/**
 * Reads another operator's resource, and remembers which of its fields were used. So a field that no translation knows, as one of a
 * later release of that operator, is still reported. Pure.
 */

export type Json = Record<string, unknown>;

type Path = (string | number)[];

/** A field that has no counterpart in the result. */
export interface LeftOut {
  /** `KIND/NAME`. */
  resource: string;
  field: string;
  /** What a client or an administrator would notice. */
  effect: string;
}

/** By a field's path, with `[]` for each index. The first match counts. */
export type Effects = [path: RegExp, effect: string][];

const unknownEffect =
  'Quorate has no such field, and this command does not know whether clients would notice';

/** The API server or the operator writes these. */
const bookkeeping =
  /^(apiVersion|kind|status|metadata\.(?!labels|annotations).*|metadata\.annotations\.kubectl\.kubernetes\.io\/last-applied-configuration)$/;

export const pathText = (path: PropertyKey[]): string =>
  path
    .map((part, index) => (typeof part === 'number' ? `[${part}]` : `${index > 0 ? '.' : ''}${String(part)}`))
    .join('');

/** One value within a resource. A getter uses the field only if it has the expected type. */
export class Fields {
  readonly value: unknown;
  readonly #path: Path;
  /** By path, as JSON: `true` for a used field, and otherwise the effect of leaving it out. */
  readonly #marks: Map<string, true | string>;

  constructor(value: unknown, path: Path = [], marks = new Map<string, true | string>()) {
    [this.value, this.#path, this.#marks] = [value ?? undefined, path, marks];
  }

  get isSet(): boolean {
    return this.value !== undefined;
  }

  /** For a key that may have dots, or an index. */
  key(name: string | number): Fields {
    const has = typeof this.value === 'object' && Object.hasOwn(this.value ?? {}, name);
    return new Fields(has ? Object(this.value)[name] : undefined, [...this.#path, name], this.#marks);
  }

  at(path = ''): Fields {
    return (path ? path.split('.') : []).reduce<Fields>((fields, name) => fields.key(name), this);
  }

  items(path?: string): Fields[] {
    const list = this.at(path);
    return Array.isArray(list.value) ? list.value.map((_, index) => list.key(index)) : [];
  }

  entries(path?: string): [string, Fields][] {
    const map = this.at(path);
    return isFields(map.value) ? Object.keys(map.value).map((name) => [name, map.key(name)]) : [];
  }

  /** Marks these fields, with all that is below them, as translated. */
  use(...paths: string[]): void {
    for (const path of paths.length > 0 ? paths : [''])
      this.#marks.set(JSON.stringify(this.at(path).#path), true);
  }

  /** Reports the field as a whole, even if parts of it were read. */
  leaveOut(effect: string): undefined {
    this.#marks.set(JSON.stringify(this.#path), effect);
    return undefined;
  }

  #take<Value>(path: string | undefined, isExpected: (value: unknown) => boolean): Value | undefined {
    const field = this.at(path);
    if (!field.isSet || !isExpected(field.value)) return undefined;
    field.use();
    return field.value as Value;
  }

  /** YAML makes a number of `version: 17`. */
  text(path?: string): string | undefined {
    return this.#take<string | number>(path, (value) => /^(string|number)$/.test(typeof value))?.toString();
  }

  number(path?: string): number | undefined {
    const given = this.#take(
      path,
      (value) => /^(string|number)$/.test(typeof value) && /^-?\d+$/.test(`${value}`),
    );
    return given === undefined ? undefined : Number(given);
  }

  flag(path?: string): boolean | undefined {
    return this.#take(path, (value) => typeof value === 'boolean');
  }

  /** Uses the field only if it has one of these values. */
  oneOf(path: string, ...known: string[]): string | undefined {
    return this.#take(path, (value) => known.includes(value as string));
  }

  scalar(): unknown {
    return this.#take(undefined, (value) => typeof value !== 'object');
  }

  object(path?: string): Json | undefined {
    return this.#take(path, isFields);
  }

  list(path?: string): unknown[] | undefined {
    return this.#take(path, Array.isArray);
  }

  texts(path?: string): string[] {
    return this.items(path).flatMap((item) => item.text() ?? []);
  }

  /** For a whole resource. A field of which nothing was used is named once, unless parts of it have effects of their own. */
  leftOut(effects: Effects): LeftOut[] {
    const { kind, metadata } = this.value as KubeObject;
    const marked = [...this.#marks.keys()];
    const visit = (fields: Fields): Omit<LeftOut, 'resource'>[] => {
      const [id, field] = [JSON.stringify(fields.#path), pathText(fields.#path)];
      const mark = this.#marks.get(id);
      if (mark === true || !fields.isSet || bookkeeping.test(field)) return [];
      if (mark !== undefined) return [{ field, effect: mark }];
      const children = [...fields.items(), ...fields.entries().map(([, child]) => child)];
      const isPartlyUsed =
        fields.#path.length === 0 || marked.some((each) => each.startsWith(`${id.slice(0, -1)},`));
      const [, effect] = effects.find(([pattern]) => pattern.test(field.replace(/\[\d+\]/g, '[]'))) ?? [];
      if (effect !== undefined && !isPartlyUsed) return [{ field, effect }];
      const below = children.flatMap(visit);
      const isOpaque =
        fields.#path.length > 1 && below.length > 0 && below.every((each) => each.effect === unknownEffect);
      if (children.length > 0 && (isPartlyUsed || !isOpaque)) return below;
      return isPartlyUsed ? [] : [{ field, effect: unknownEffect }];
    };
    return visit(this).map((each) => ({ resource: `${kind}/${metadata.name}`, ...each }));
  }
}
