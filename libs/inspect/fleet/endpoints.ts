/** The endpoints that a command talks to. */
export interface Endpoints {
  /** The ID of the Kubernetes cluster, as the services name it. */
  kube: string;
  /** `undefined` in a pod, which uses its service account. */
  kubeconfigPath: string | undefined;
  /** The managed namespaces, unless all are. RBAC may forbid reading others. */
  namespaces: readonly string[] | undefined;
  /** `undefined` if no NATS is configured. */
  natsUrl: string | undefined;
}
