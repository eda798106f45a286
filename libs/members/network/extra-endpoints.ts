import type { Step } from '../../reconciler/contract.ts';
import type { Template } from '../rules.ts';
import type { World } from '../world.ts';

/**
 * Ways for clients to connect that an engine manages itself, beside the client Service and `spec.externalAccess`. The shared part
 * asks here what they add to the pods, the certificate, the NetworkPolicy and the status. Each function is pure.
 */
export interface ExtraEndpoints {
  /** One member's template, with the ports and addresses that it serves. */
  templateFor(world: World, number: number, template: Template): Template;
  /** The steps for their Services. `formed`: whether clients may connect. */
  ensure(world: World, formed: boolean): Step[];
  /** The names that the certificate must list. */
  certificateNames(world: World): string[];
  /** Named container ports, and who may reach each. The default is `spec.networkPolicy.clients`. */
  ingress(world: World): { port: string; clients?: object[] | undefined }[];
  /** Those that admit clients without a login although the cluster has one. `isRestricted`: by the NetworkPolicy. */
  withoutLogin(world: World): { field: string; isRestricted: boolean }[];
  /** Why one of them cannot be served yet. */
  whyPending(world: World): string | undefined;
  /** What the schema cannot check. */
  problem(world: World): [evidence: string, action: string] | undefined;
}
