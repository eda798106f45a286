import type { Decision } from './decision.ts';

/** Span attributes hold only names and codes, never facts or messages. */
export function attributesOf({ id, kube, key, engine, plan, error }: Decision): Record<string, string> {
  return {
    'quorate.kube': kube,
    'quorate.key': key,
    'quorate.engine': engine.name,
    'quorate.decision': id,
    'quorate.reason': error?.code ?? plan?.reason ?? 'none',
  };
}
