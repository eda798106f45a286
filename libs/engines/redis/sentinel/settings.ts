/** What the plan tells the container `sentinel`. It holds no secret. */
export interface SentinelSettings {
  masterName: string;
  /** The DNS names of the Services. */
  primaryHost: string;
  replicaHost?: string | undefined;
  /** Each file in `folder` is a valid password. `source` names the Secret, for messages. */
  login?: { folder: string; source: string } | undefined;
  /** `folder` has tls.crt and tls.key. `isOnly`: the member accepts no plaintext. */
  tls?: { folder: string; isOnly: boolean } | undefined;
}
