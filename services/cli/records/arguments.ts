import { InvalidArgumentError } from 'commander';
import { presentNamespace } from '../../../libs/kube/kubeconfig.ts';

const unitMs: Record<string, number> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Parses `1h`, `90m`, `2d` or an ISO 8601 time. Throws commander's InvalidArgumentError. */
export function parseSince(text: string, nowMs: number): Date {
  const [, amount, unit = ''] = /^(\d+)([smhd])$/.exec(text) ?? [];
  const time = amount === undefined ? new Date(text) : new Date(nowMs - Number(amount) * (unitMs[unit] ?? 0));
  if (Number.isNaN(time.getTime()))
    throw new InvalidArgumentError('Use e.g. 30s, 10m, 1h, 2d, or 2026-01-31T12:00:00Z.');
  return time;
}

/** Defaults to the kubeconfig's namespace. */
export function namespaceFrom(given: string | undefined): string {
  return given ?? (process.env['KUBECONFIG'] ? presentNamespace() : 'default');
}

/** The ID of the Kubernetes cluster: `--kube`, or else the services' own setting. */
export function kubeFrom(given: string | undefined): string {
  return given ?? (process.env['QUORATE_KUBE'] || 'local');
}
