/** What the program of a member's companion container is given. See libs/members/provision/companion.ts. */
export interface CompanionContext {
  /** `CompanionProcess.settings`. */
  settings: unknown;
  podIp: string;
  /** Where to listen. Without a host, on every address. */
  listen: { host: string | undefined; port: number };
  /** The pod is terminating. The member may go on for some seconds. */
  signal: AbortSignal;
}

export type RunCompanion = (context: CompanionContext) => Promise<void>;
