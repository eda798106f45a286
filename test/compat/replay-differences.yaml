# How today's plans differ from those in fixtures/*/*.quorate: by reason, release and kind, with the recordings that show it.
# See one in full with `quorate replay --from FILE`. Never list a step that restarts a healthy member or deletes data.

- why: Annotations that an upgrade writes once. They hold the spec that works, and the size that each PVC was asked for.
  18538203: { adds recordRollout: all }
  69c6756e: { adds recordRollout: all, adds noteStorage: all, createClaim metadata.annotations: all }
  f25e926: { adds recordRollout: all, adds noteStorage: etcd guarded }

- why: New pods get today's start scripts, probes, placement and user. Running pods are left alone.
  7cd2b132:
    createPod spec.containers.command: cassandra mysql postgres staging standby
  18538203:
    createPod spec.containers.command: cassandra kafka mysql nats postgres redis session standby zookeeper
    createPod spec.containers.readinessProbe: postgres standby
    createPod spec.securityContext: cassandra etcd kafka mongodb mysql nats postgres redis session standby zookeeper
  69c6756e:
    createPod metadata.annotations: all
    createPod spec.affinity: all
    createPod spec.containers.command: &scripted cassandra kafka mongodb mysql nats postgres redis session zookeeper
    createPod spec.containers.env: etcd mongodb mysql nats postgres zookeeper
    createPod spec.containers.lifecycle: postgres redis session
    createPod spec.containers.livenessProbe: kafka postgres
    createPod spec.containers.readinessProbe: kafka mysql postgres redis session zookeeper
    createPod spec.containers.securityContext: *scripted
    createPod spec.initContainers: *scripted
    createPod spec.securityContext: *scripted
    createPod spec.shareProcessNamespace: kafka
  f25e926:
    createPod metadata.annotations: all
    createPod spec.affinity: all
    createPod spec.containers.command: all
    createPod spec.containers.env: all
    createPod spec.containers.readinessProbe: all
    createPod spec.containers.securityContext: own-format-1 whole-life
    createPod spec.containers.volumeMounts: all
    createPod spec.securityContext: own-format-1 whole-life
    createPod spec.volumes: all

- why: A new cluster that serves is Scaling until its last member is ready.
  18538203: &scaling
    Scaling.status False to True: cassandra redis zookeeper
    Scaling.reason: cassandra redis zookeeper
  69c6756e: *scaling

- why: While a member is missing, a loss that would leave one copy does not count as survived.
  18538203:
    SurvivesNodeLoss.status True to False: app
    SurvivesNodeLoss.reason: app
    SurvivesZoneLoss.status True to False: app
    SurvivesZoneLoss.reason: app

- why: A pod that no scheduler has taken is looked at again after a minute, to report it.
  18538203: { requeueAfterMs: app mongodb postgres }

- why: The cluster is Recovering until a replica could be promoted.
  69c6756e: { Recovering.status False to True: postgres, Recovering.reason: postgres }

- why: The PDB counts the wanted members that have no pod yet, so it is stricter.
  69c6756e: { applyBudget spec.minAvailable: postgres }

- why: The names of a topic's settings are recorded first. The topic is created one reconcile later.
  69c6756e: { adds recordNotes: kafka, drops changeTopics: kafka, requeueAfterMs: kafka }

- why: Beside other steps, here noteStorage, an overdue backup is requested at once and recorded later.
  69c6756e: { createRequest independent: mysql postgres, drops recordNotes: mysql postgres }

- why: The state is in quorate.io/notes, and no longer in quorate.io/identity.
  f25e926: { drops recordIdentity: all, adds recordNotes: all }

- why: PVCs outlive their cluster, so annotations take the place of their owner reference.
  f25e926:
    adds takeClaim: etcd guarded
    createClaim metadata.annotations: etcd guarded
    createClaim metadata.labels: etcd guarded
    createClaim metadata.ownerReferences: etcd guarded

- why: The Services and the PDB have other selectors and annotations, and are updated in place.
  f25e926:
    adds applyBudget: all
    adds applyService: all
    applyBudget spec.selector: etcd guarded whole-life
    applyService args.type: own-format-1
    applyService metadata.annotations: all
    applyService spec.selector: all

- why: A plan that waits names its members, and polls at other intervals.
  f25e926: { about: all, requeueAfterMs: all }

- why: A member without a pod has no known version, so its loss is not reported as an upgrade.
  f25e926: { Upgrading.status True to False: whole-life, Upgrading.reason: whole-life, status.targetVersion: whole-life }
