/** Where a command finds what it asks. */
export interface Place {
  /** The id of the kube, as the services name it. */
  kube: string;
  /** `undefined` in a pod, where the API is asked as its service account. */
  kubeconfigPath: string | undefined;
  /** Where the services look after clusters, if not everywhere; there may be no right to ask for more. */
  namespaces: readonly string[] | undefined;
  /** `undefined` where nothing says where the records of passes are. */
  natsUrl: string | undefined;
}
