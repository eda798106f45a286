import { z } from 'zod';
import type { ObjectMeta } from '../../kube/object.ts';
import { protectionsAnnotation } from '../../reconciler/protection.ts';
import { readAs } from './annotation.ts';

/**
 * Whether a cluster has each protection, by its name. Pods, PVCs and backups have a copy, so that a cluster that loses its resource
 * returns as its clients know it.
 */
export const protectionChoices = z.record(z.string(), z.boolean());

export type ProtectionChoices = z.infer<typeof protectionChoices>;

export const choicesOn = ({ annotations }: ObjectMeta): ProtectionChoices | undefined =>
  readAs(protectionChoices, annotations?.[protectionsAnnotation] ?? '') ?? undefined;
