# How today's plans differ from those in fixtures/*/*.quorate: by reason, release and kind, with the recordings that show it.
# See one in full with `quorate replay --from FILE`. Never list a step that restarts a healthy member or deletes data.

- why: Annotations that an upgrade writes once. They hold the spec that works, and the size that each PVC was asked for.
  18538203: { adds recordRollout: all }
  69c6756e: { adds recordRollout: all, adds noteStorage: all, createClaim metadata.annotations: all }
  f25e926: { adds recordRollout: all, adds noteStorage: etcd guarded }

- why: New pods get today's start scripts, probes, placement and user. Running pods are left alone.
  7cd2b132:
    createPod spec.containers.command: cassandra mysql nats postgres redis session staging standby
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
    createPod spec.containers.livenessProbe: kafka mysql postgres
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

- why: A new archiver pod reads the primary from an annotation.
  69c6756e:
    createPod spec.containers.volumeMounts: mysql postgres
    createPod spec.volumes: mysql postgres
  18538203: &archiver
    createPod metadata.annotations: mongodb mysql postgres
    createPod spec.containers.volumeMounts: mongodb mysql postgres
    createPod spec.volumes: mongodb mysql postgres
  7cd2b132: *archiver

- why: New etcd pods ping their clients.
  7cd2b132: { createPod metadata.annotations: etcd, createPod spec.containers.env: etcd }
  18538203: { createPod metadata.annotations: etcd, createPod spec.containers.env: etcd }

- why: A new cluster that serves is Scaling until its last member is ready.
  18538203: { Scaling.status False to True: cassandra redis, Scaling.reason: cassandra redis }
  69c6756e: { Scaling.status False to True: cassandra, Scaling.reason: cassandra }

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

- why: A step that disrupts a member carries what the gate checks again.
  7cd2b132:
    deletePod args.gate: staging
  f25e926:
    deleteClaim args.gate: etcd
    deletePod args.gate: etcd own-format-1 whole-life
    removeMember args.gate: etcd own-format-1 whole-life

- why: A new Cassandra ring records that it waits for its second member. Without that record, one member is available.
  18538203:
    Available.reason: cassandra
    Available.status False to True: cassandra
    Recovering.reason: cassandra
    Recovering.status False to True: cassandra
    SurvivesNodeLoss.reason: cassandra
    SurvivesNodeLoss.status Unknown to False: cassandra
    SurvivesZoneLoss.reason: cassandra
    SurvivesZoneLoss.status Unknown to False: cassandra
    recordNotes args.notes.awaitsSecond: cassandra
    status.phase: cassandra
  69c6756e:
    Available.reason: cassandra
    Available.status False to True: cassandra
    Recovering.reason: cassandra
    Recovering.status False to True: cassandra
    recordNotes args.notes.awaitsSecond: cassandra
    status.phase: cassandra
  7cd2b132:
    Available.reason: cassandra
    Available.status False to True: cassandra
    Durable.reason: cassandra
    Recovering.reason: cassandra
    Recovering.status False to True: cassandra
    Scaling.reason: cassandra
    Scaling.status False to True: cassandra
    SurvivesNodeLoss.reason: cassandra
    SurvivesNodeLoss.status Unknown to False: cassandra
    SurvivesZoneLoss.reason: cassandra
    SurvivesZoneLoss.status Unknown to False: cassandra
    recordNotes args.notes.awaitsSecond: cassandra
    status.phase: cassandra

- why: A member is ready only once its pod is, and once its primary streams to it.
  18538203:
    Recovering.reason: mysql postgres redis standby
    Recovering.status False to True: mysql postgres redis standby
    SurvivesNodeLoss.reason: postgres
    SurvivesNodeLoss.status True to False: postgres
    SurvivesZoneLoss.reason: postgres
    SurvivesZoneLoss.status True to False: postgres
    status.members.ready: mysql postgres redis session standby
    status.members.unready: redis session
    status.readyMembers: mysql postgres redis session standby
  69c6756e:
    Recovering.reason: mysql redis
    Recovering.status False to True: mysql redis
    status.members.ready: etcd mysql postgres redis session
    status.members.unready: postgres redis session
    status.readyMembers: etcd mysql postgres redis session
  7cd2b132:
    Recovering.reason: mysql postgres redis staging standby
    Recovering.status False to True: mysql redis staging standby
    Scaling.reason: redis
    Scaling.status True to False: redis
    SurvivesNodeLoss.reason: postgres
    SurvivesZoneLoss.reason: postgres
    status.members.ready: mysql postgres redis session staging standby
    status.members.unready: session
    status.readyMembers: mysql postgres redis session staging standby
  f25e926:
    status.members.ready: etcd guarded own-format-1 whole-life
    status.members.unready: etcd guarded whole-life
    status.readyMembers: etcd guarded own-format-1 whole-life

- why: Available needs a Service with an endpoint. A member that the leader hears counts for it.
  18538203:
    Available.reason: zookeeper
    Available.status True to False: zookeeper
  69c6756e:
    Available.reason: nats redis zookeeper
    Available.status False to True: nats
    Available.status True to False: redis zookeeper
    status.phase: nats redis
  7cd2b132:
    Available.reason: zookeeper
    Available.status True to False: zookeeper
  f25e926:
    Available.reason: own-format-1 whole-life
    Available.status True to False: own-format-1 whole-life

- why: The effect of a loss follows from the members that vote and work, not from those that are wanted.
  18538203:
    status.placement.nodes.drain: kafka zookeeper
    status.placement.nodes.loss: cassandra kafka mysql zookeeper
    status.placement.zones.loss: cassandra kafka mysql zookeeper
  7cd2b132:
    status.placement.nodes.drain: kafka postgres
    status.placement.nodes.loss: cassandra kafka mysql
    status.placement.zones.loss: cassandra kafka mysql

- why: The PDB relies on no ready pod whose member is unfit.
  69c6756e:
    adds applyBudget: cassandra kafka postgres
    drops applyBudget: postgres
  7cd2b132:
    drops applyBudget: postgres

- why: A User's binding records the database that it owns.
  7cd2b132: { bindUser args.isOwner: mongodb mysql postgres }

- why: Services declare their protocol to a mesh. Existing ones are left alone.
  f25e926:
    applyService spec.ports: etcd guarded own-format-1 whole-life
  69c6756e:
    applyService spec.ports: cassandra etcd kafka mongodb mysql nats postgres redis session zookeeper
  18538203:
    applyService spec.ports: cassandra etcd kafka mongodb mysql nats postgres redis session standby zookeeper
  7cd2b132:
    applyService spec.ports: cassandra etcd kafka mongodb mysql nats postgres redis session staging standby zookeeper

- why: New pods are probed from inside, and wait until DNS has their own address. A restore's script finds a log volume.
  69c6756e:
    createPod spec.containers.readinessProbe: cassandra mongodb
    createPod spec.containers.startupProbe: cassandra kafka mongodb mysql postgres
    createPod spec.shareProcessNamespace: cassandra mongodb
  18538203:
    createPod metadata.annotations: zookeeper
    createPod spec.containers.command: mongodb
    createPod spec.containers.env: zookeeper
    createPod spec.containers.livenessProbe: kafka mysql
    createPod spec.containers.readinessProbe: cassandra kafka mongodb
    createPod spec.containers.startupProbe: cassandra kafka mongodb mysql postgres standby
    createPod spec.shareProcessNamespace: cassandra mongodb
  7cd2b132:
    createPod metadata.annotations: zookeeper
    createPod spec.containers.command: mongodb zookeeper
    createPod spec.containers.env: zookeeper
    createPod spec.containers.livenessProbe: kafka mysql
    createPod spec.containers.readinessProbe: cassandra kafka mongodb
    createPod spec.containers.startupProbe: cassandra kafka mongodb mysql postgres staging standby
    createPod spec.initContainers: staging
    createPod spec.shareProcessNamespace: cassandra mongodb

- why: The scripts of new PostgreSQL pods pin the settings of their sessions.
  18538203:
    createPod spec.containers.lifecycle: postgres standby
  7cd2b132:
    createPod spec.containers.lifecycle: postgres staging standby
    createPod spec.containers.readinessProbe: postgres staging standby
  90858537:
    createPod spec.containers.command: &pinned postgres snapshot staging standby
    createPod spec.containers.lifecycle: *pinned
    createPod spec.containers.readinessProbe: *pinned

- why: The agent of new Cassandra pods deletes a backup's snapshot that would fill the volume.
  90858537:
    createPod spec.containers.command: cassandra

- why: New Redis pods drop the rules for commands that another version lacks.
  90858537:
    createPod spec.containers.command: adopted redis session

- why: A User's status lists the rights that the cluster allows it.
  90858537:
    reportTenants args.reports.allowedRights: mongodb mysql postgres

- why: A new Redis pod that has just switched over runs for two more seconds before it stops.
  18538203:
    createPod spec.containers.lifecycle: redis session
  7cd2b132:
    createPod spec.containers.lifecycle: redis session
  90858537:
    createPod spec.containers.lifecycle: adopted redis session

- why: The restore script of new PostgreSQL pods also loads a backup of the type dump.
  90858537:
    createPod spec.initContainers: staging

- why: The start script of new MySQL pods knows convertToInnodb.
  90858537:
    createPod spec.containers.command: mysql

- why: PVCs record that they are retained for good. The record of the working config waits for that write.
  2cd8b83d:
    createClaim metadata.annotations: adopted app etcd kafka mongodb mysql nats postgres redis session shortest-app shortest-cassandra shortest-kafka shortest-mongodb shortest-mysql shortest-nats shortest-postgres shortest-redis shortest-zookeeper snapshot standby
    adds takeClaim: adopted app etcd kafka mongodb mysql nats postgres redis session shortest-app shortest-cassandra shortest-kafka shortest-mongodb shortest-mysql shortest-nats shortest-postgres shortest-redis shortest-zookeeper snapshot standby
    recordNotes args.claims.annotations.quorate.io/keep-after-delete: adopted etcd kafka mongodb mysql nats postgres redis session shortest-cassandra shortest-kafka shortest-mongodb shortest-mysql shortest-nats shortest-postgres shortest-redis shortest-zookeeper snapshot standby
    drops recordNotes: adopted kafka mongodb mysql redis session shortest-kafka shortest-mongodb shortest-mysql
    takeClaim args.annotations.quorate.io/keep-after-delete: app mongodb mysql postgres shortest-app shortest-cassandra shortest-mongodb shortest-mysql shortest-postgres snapshot standby
    createVolume metadata.annotations: snapshot
  90858537:
    createClaim metadata.annotations: adopted app cassandra etcd kafka mongodb mysql nats postgres redis session snapshot standby zookeeper
    adds takeClaim: adopted app cassandra etcd kafka mongodb mysql nats postgres redis session snapshot standby zookeeper
    recordNotes args.claims.annotations.quorate.io/keep-after-delete: adopted cassandra etcd kafka mongodb mysql nats postgres redis session snapshot standby zookeeper
    drops recordNotes: adopted kafka mongodb mysql redis session
    takeClaim args.annotations.quorate.io/keep-after-delete: app cassandra mongodb mysql postgres snapshot standby
    createVolume metadata.annotations: snapshot
  7cd2b132:
    createClaim metadata.annotations: app cassandra etcd kafka mongodb mysql nats postgres redis session standby zookeeper
    adds takeClaim: app cassandra etcd kafka mongodb mysql nats postgres redis session standby zookeeper
    takeClaim args.annotations.quorate.io/keep-after-delete: app cassandra mongodb mysql postgres standby
    recordNotes args.claims.annotations.quorate.io/keep-after-delete: cassandra etcd kafka mongodb mysql nats postgres redis session standby zookeeper
    drops recordNotes: kafka mongodb mysql redis session
  18538203:
    createClaim metadata.annotations: all
    adds takeClaim: all
    takeClaim args.annotations.quorate.io/keep-after-delete: app cassandra mongodb mysql postgres standby
    recordNotes args.claims.annotations.quorate.io/keep-after-delete: cassandra etcd kafka mongodb mysql nats postgres redis session standby zookeeper
    drops recordNotes: kafka mongodb mysql redis session
  69c6756e:
    adds takeClaim: all
    recordNotes args.claims.annotations.quorate.io/keep-after-delete: cassandra etcd kafka mongodb mysql nats postgres redis session zookeeper
    takeClaim args.annotations.quorate.io/keep-after-delete: mongodb mysql postgres

- why: New pods of a primary watch whether they are cut off.
  2cd8b83d:
    createPod spec.containers.command: adopted mysql postgres redis session shortest-mysql shortest-postgres shortest-redis snapshot staging standby

- why: New pods get the variables and scripts for a rotation of the members' password, and count those variables in an annotation. Running pods are left alone.
  2cd8b83d:
    createPod spec.initContainers: staging
    createPod spec.containers.readinessProbe: mysql postgres shortest-mysql shortest-postgres snapshot staging standby
    createPod spec.containers.env: mongodb mysql nats postgres shortest-cassandra shortest-mongodb shortest-mysql shortest-nats shortest-postgres snapshot staging standby
    createPod metadata.annotations: mongodb mysql nats postgres shortest-cassandra shortest-mongodb shortest-mysql shortest-nats shortest-postgres snapshot staging standby
    createPod spec.containers.command: kafka mongodb nats shortest-cassandra shortest-kafka shortest-mongodb shortest-nats
  90858537:
    createPod spec.containers.readinessProbe: mysql
    createPod spec.containers.command: kafka mongodb nats
    createPod spec.containers.env: cassandra mongodb mysql nats postgres snapshot staging standby
    createPod metadata.annotations: cassandra mongodb mysql nats postgres snapshot staging standby
  7cd2b132:
    createPod spec.containers.readinessProbe: mysql
    createPod spec.containers.command: kafka
    createPod spec.containers.env: cassandra mongodb mysql nats postgres staging standby
    createPod metadata.annotations: cassandra nats staging standby
  18538203:
    createPod spec.containers.readinessProbe: mysql
    createPod spec.containers.env: cassandra mongodb mysql nats postgres standby
    createPod metadata.annotations: cassandra nats standby
  69c6756e:
    createPod spec.containers.env: cassandra
