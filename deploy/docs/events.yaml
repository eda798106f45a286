# The text of docs/reference/events.md. The steps have theirs where they are declared.
transitions:
  Available: Normal. The cluster became available.
  Unavailable: Warning. The cluster stopped being available.
  Recovering: Warning. A member became unready.
  Recovered: Normal. All members are ready again.
  Degraded: Warning. `Degraded` became `True`, or its reason changed.
  NotDegraded: Normal. `Degraded` became `False`.
  Blocked: Warning. `Blocked` became `True`, or its reason changed.
  Unblocked: Normal. `Blocked` became `False`.
  Upgrading: Normal. A version change started.
  UpgradeEnded: Normal. The version change ended.
  DataLost: Warning. A [throw-away cluster](../operations/throw-away-clusters.md) has lost its data, and starts again empty.
  WritesMayBeLost: Warning. Redis has failed over, or several members lost power before they had synced.
  KubeNotServed: Warning, on a Secret. The Kubernetes cluster that it registers cannot be used.
