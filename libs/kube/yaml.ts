import { type Document, isAlias, isCollection, isNode, isPair, type ScalarTag } from 'yaml';

/** YAML as kubectl reads it: version 1.1, without its dates and its numbers in base 60. Pure. */

const tag = (name: string, test: RegExp, resolve: (text: string) => unknown): ScalarTag => ({
  tag: `tag:yaml.org,2002:${name}`,
  default: true,
  test,
  resolve,
});

function integerOf(text: string): number {
  const [, sign, digits = ''] = /^([-+]?)(.*)$/.exec(text.replaceAll('_', '')) ?? [];
  const value = Number(/^0[0-7]+$/.test(digits) ? `0o${digits}` : digits);
  return sign === '-' ? -value : value;
}

export const kubectlYaml = {
  schema: 'failsafe',
  merge: true,
  // The last one counts.
  uniqueKeys: false,
  customTags: [
    tag('null', /^(~|null|Null|NULL|)$/, () => null),
    tag('bool', /^(y|Y|yes|Yes|YES|on|On|ON|true|True|TRUE)$/, () => true),
    tag('bool', /^(n|N|no|No|NO|off|Off|OFF|false|False|FALSE)$/, () => false),
    tag('int', /^([-+]?\d[\d_]*|[-+]?0([xX][\da-fA-F_]+|[oO][0-7_]+|[bB][01_]+))$/, integerOf),
    tag('float', /^[-+]?(\.\d[\d_]*|\d[\d_]*(\.[\d_]*)?)([eE][-+]?\d+)?$/, (text) =>
      Number(text.replaceAll('_', '')),
    ),
  ],
};

/** How many values a document has once its aliases are resolved. Infinite where one contains itself. */
function expandedSize(contents: unknown): number {
  const sizes = new Map<string, number>();
  function sizeOf(node: unknown): number {
    if (isAlias(node)) return sizes.get(node.source) ?? 1;
    if (isPair(node)) return sizeOf(node.key) + sizeOf(node.value);
    const anchor = isNode(node) ? node.anchor : undefined;
    if (anchor) sizes.set(anchor, Number.POSITIVE_INFINITY);
    const size = isCollection(node)
      ? (node.items as unknown[]).reduce<number>((sum, item) => sum + sizeOf(item), 1)
      : 1;
    if (anchor) sizes.set(anchor, size);
    return size;
  }
  return sizeOf(contents);
}

/** More than fit into any object of the Kubernetes API. */
const maxValues = 1_000_000;

/** Throws if an alias is unresolved, or expands too far. */
export function jsonOf(document: Document): unknown {
  if (expandedSize(document.contents) > maxValues)
    throw new Error(`its aliases expand to more than ${maxValues} values`);
  // Two places that share an anchor must not share an object.
  return JSON.parse(JSON.stringify(document.toJS({ maxAliasCount: -1 }) ?? null));
}
