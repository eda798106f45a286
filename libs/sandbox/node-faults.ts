/** Node fault injection, as used by the API. */
export interface NodeFaults {
  /** Kills all containers. Nothing runs or is reported until `revive`. */
  die(): Promise<void>;
  /** Brings the node back and restarts its remaining pods. Does nothing if the node is up. */
  revive(): void;
  /** Wipes a PVC's data but keeps the PVC. Returns whether it exists and is bound. */
  emptyClaim(namespace: string, name: string): boolean;
}
