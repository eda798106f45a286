# The safety guards, by area. See docs/development/mutation.md.
# TITLE OF ITS TEST: [expression, what takes its place, which occurrence if there are several]

failover:
  - file: libs/members/departure/sessions.ts
    tests: libs/engines/sessions.test.ts
    guards:
      it has that role again: ["role === departure.role", false]
      the next round is not due: ["waitMs > 0", false]
  - file: libs/members/commands/switchover.ts
    tests: libs/engines/guards.test.ts
    guards:
      the target is unready: ["!servesIn(world, pod)", false]
  - file: libs/engines/postgres/situations/failover.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      it lags behind another: ["leadOf(b, a) - leadOf(a, b)", 0]
      another has the failover slots: ["syncedSlots(b) - syncedSlots(a)", 0]
      a synchronous standby is silent: ["candidates.length >= names.length - copies + 1", true]
      it was no synchronous standby: ["names.includes(name)", true]
      it is terminating: ["!pod.deleting", true]
      the primary has committed alone: ["\"no replica has all the primary's data\"", "replicas"]
      the primary only refuses the login: ["lastContact(world, name)", undefined, 2]
      a replica still streams from it: ["streaming && !isSwitchover && !isEnding", false]
      the disk of a candidate is in doubt: ["withDoubtfulDisks(world).includes(each.name)", false]
      two members have the label: ["others.length === 0", true]
  - file: libs/engines/postgres/facts.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      another is on a later timeline: ["one.timeline > other.timeline", false]
  - file: libs/members/nodes/partition.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      the replicas may yet reconnect: ["cutOffForMs(world) >= reconnectMs", true]
      a replica has reconnected: ["isAlone(world) && isMajority(world, responding(world))", true]
  - file: libs/engines/postgres/situations/replication.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      the new one is terminating: ["endsSoon(world, primary.pod)", false]
  - file: libs/engines/postgres/steps/index.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      the server has restarted: ["report.id === id", true]
      WAL replay has not finished: ["await server.turnAway()", "await server.turnAway(), true", 1]
      its source is no longer primary: ["moved(`${primary.name} is no longer primary`)", "run(server)"]
      a rival has more WAL: ["!isAhead(other, own)", true]
      a rival has reattached: ["other && !isAhead(other, own)", "!other || !isAhead(other, own)"]
      the next timeline is in use: ["position.timeline < timeline", true]
  - file: libs/engines/redis/primary/situations/failover.ts
    tests: libs/engines/redis/guards.test.ts
    guards:
      it lags behind another: ["(b.report.copy.offset ?? 0) - (a.report.copy.offset ?? 0)", 0]
      it has another replication ID: ["report.copy.history === leader.history", true]
      another is silent: ["missing.length > 0", false]
      another has restarted: ["followers[name] === report.id", true]
      the primary is only busy: ["lastContact(world, name)", undefined]
      the primary is in a short stall: ["isStalling(world, primary.pod)", false]
      one still replicates from the primary: ["stillConnectedTo(primary, replicas)", undefined]
      the primary has taken writes alone: ["history === undefined", false]
      the silent target of a switchover may have taken over: ["canReturn(candidate) && !candidate.report", false]
      the target of a switchover has restarted too: ["isDetached(candidate)", false]
      a silent one may have the keys: ["pod?.hasRun && !hasExited(pod) && !report", false]
  - file: libs/engines/redis/situations/lost-shards.ts
    tests: libs/engines/redis/guards.test.ts
    guards:
      another loss was accepted: ["resource.acceptedLoss?.split(',').includes(shortId(primary.id))", true]
      a terminating PVC still has its keys: ["!node.claim?.deleting", true]
  - file: libs/engines/redis/primary/steps/index.ts
    tests: libs/engines/redis/guards.test.ts
    guards:
      the server has restarted: ["report.id === id", true]
      it replicates again: ["follows !== noPrimary[0]", false]
      its offset has changed: ["copy?.offset !== args.offset", false]
      the server has become primary: ["of === null", false, 2]
      its source is no longer primary: ["of !== null", false, 1]
      it has not caught up: ["offset >= all.offset", true]
  - file: libs/engines/mysql/situations/recovery.ts
    tests: libs/engines/mysql/guards.test.ts
    guards:
      a member is silent: ["silent.length > 0", false]
      a member is rejoining: ["busy.length > 0", false]
      a member has not left the old group: ["left.length > 0", false]
      another member has more transactions: ["includes(report.has ?? '', other.report.has ?? '')", true]
      no member is known to be current: ["living.some(isCurrent)", true]
      the partition may heal: ["missing.some(({ name }) => isOut(name))", true]
  - file: libs/engines/mysql/steps/index.ts
    tests: libs/engines/mysql/guards.test.ts
    guards:
      the isolated primary takes writes again: ["report.isPrimary && isServing(report) && !report.isReadOnly", false]
      another member has joined a group: ["state === 'offline' && !isBusy", true]
      the GTID set has changed: ["report.has !== has", false]
      another server has the address: ["report.id === id", true]
      the member has transactions that the group lacks: ["extra !== ''", false]
      the primary has lost its majority: ["!isServing({ isPrimary, ...leading })", false]
      the group has regained its majority: ["isLost === isAlive(report)", false]
      the applier of the target is stuck: ["await server.isApplying()", true]
  - file: libs/engines/mongodb/situations/membership.ts
    tests: libs/engines/mongodb/guards.test.ts
    guards:
      the primary is still ready: ["name === before && ready", false]
      no majority answers: ["voters.length * 2 <= set.voters.length", false]
      no user has asked for it: ["pod.role === chosen", true]
      a majority still has its data: ["!isLost", false]
      the label is that of the primary Service: ["labelsPrimary(world)", false]
  - file: libs/engines/mongodb/steps/index.ts
    tests: libs/engines/mongodb/guards.test.ts
    guards:
      a primary has returned: ["primary !== null", false, 1]
      another member was elected: ["primary !== before", false]

fencing:
  - file: libs/members/storage/disk-faults/fence.ts
    tests: libs/engines/guards.test.ts
    guards:
      the stall is short: ["waitedMs(world, pod, Math.max(fault.sinceMs, recoveredAtMs)) >= limitMs", true]
      the previous leader has stalled too: ["2 ** recent.length", 1]
      shared storage is just returning: ["Math.max(fault.sinceMs, recoveredAtMs)", "fault.sinceMs"]
      it may only be busy: ["isHung(diskFaultOf(world, pod.name))", false]
      its data would go with its pod: ["!isKept(pvcOfPod(world, pod))", false]
      its node is NotReady: ["nodeOf(world, pod)?.ready === false", false]
      no replica could take over: ["survives(world, [...withDoubtfulDisks(world), ...ending])", true]
      another disk is in doubt: ["(diskReadingOf(facts, name)?.state ?? 'Writable') !== 'Writable'", false]
      failoverAfter is never: ["!Number.isFinite(failoverAfterMs(world))", false]
      a new pod has not helped: ["diskFaultOf(world, pod.name)?.pod !== pod.uid", false]
  - file: libs/members/storage/disk-faults/track.ts
    tests: libs/engines/guards.test.ts
    guards:
      its writes make progress: ["before.position !== reading.position", false]
      the fault was of another volume: ["stored?.volume === volume", true]
  - file: libs/members/arbiter/order.ts
    tests: libs/engines/guards.test.ts
    guards:
      the cluster is paused: ["mayRun(world, 'repair')", true]
  - file: libs/engines/postgres/situations/failover.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      another could still acknowledge writes: ["attached.length > 0", false]
  - file: libs/engines/postgres/situations/replication.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      no commit is blocked yet: ["!isAwaited", false]
      a majority may run beyond a partition: ["partition.causes(world).length > 0", false]
  - file: libs/engines/postgres/steps/index.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      a later plan has changed the standbys: ["!isDeepStrictEqual(report.confirming, seen)", false]
  - file: libs/engines/redis/primary/situations/failover.ts
    tests: libs/engines/redis/guards.test.ts
    guards:
      the old primary may still accept writes: ["candidates.every(({ report }) => report.copy.isApart)", true]
      another is still attached: ["attached.length > 0", false, 1]
      its old primary may outlive its pod: ["servers.every(({ report }) => report.copy.isApart)", true]

cutover:
  - file: libs/engines/postgres/situations/upgrade.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      the copy is not compared: ["!comparedMs", false]
      the copy differs: ["problems?.length", false]
      some data cannot be replicated: ["obstacles?.length", false, 2]
      the last attempt has just failed: ["againMs > 0", false]
      the upgrade was reverted: ["majorOf(askedVersion) !== majorOf(version)", false]
  - file: libs/engines/postgres/situations/cutover.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      the last comparison has not ended: ["isDone && successor.report", "successor.report"]
      the last comparison has found a difference: ["problems?.length", false]
      the primary has restarted since its fence: ["fenced !== primary.report.id", false]
      the primary is not fenced: ["untilCompared(world, upgrading, primary)", undefined]
      the target no longer is one: ["successor.report.uncopied !== 0", false]
      its time is up: ["cutoverTimeoutsMs[noted.copy?.method ?? 'logical']", "Infinity"]
      the new primary is down: ["!isRunningPrimary(primary) || primary.report.uncopied !== undefined", false]
  - file: libs/members/adoption/observe.ts
    tests: libs/members/adoption/guards.test.ts
    guards:
      a Service is meant for another cluster: ["object.metadata.labels?.[consentLabel] === consentFor(rules.name, key.name)", true]
  - file: libs/members/adoption/services.ts
    tests: libs/members/adoption/guards.test.ts
    guards:
      a Service already leads to a cluster: ["clusterOf(service) !== undefined", false]
  - file: libs/members/adoption/stage.ts
    tests: libs/members/adoption/guards.test.ts
    guards:
      a NetworkPolicy keeps a client from the members: ["adoption.problems ?? []", "[]"]
  - file: libs/members/source/pod.ts
    tests: libs/members/adoption/guards.test.ts
    guards:
      the Service of its host selects another database: ["isIdle || whyNoPod(world)", "isIdle"]
  - file: libs/members/source/adoption-pause.ts
    tests: libs/members/adoption/guards.test.ts
    guards:
      the first copy of the adopted source is not complete: ["isPending || isCopying", "isPending"]
      the cutover is manual: ["adopt.cutover === 'manual'", false]
      the bulk is not compared: ["isPausable && isRead", "!reportOf(world).isPending && isRead"]
      another pod is not known to be a replica: ["refused || !ownData(world).isProven", "refused"]
      its EndpointSlice cannot be written: ["refused || !ownData(world).isProven", "!ownData(world).isProven"]
      the consent was taken back: ["isRead && whyNotPaused(world)", false]
      a Service leads to the source again: ["adoptionSteps(world).length === 0", true]
      the adoption was removed from the spec: ["!askedAdopt(world)", false]
  - file: libs/members/adoption/objects.ts
    tests: libs/members/adoption/guards.test.ts
    guards:
      a scale-in would delete its PVCs: ["isNeeded || deletesPvcs", "isNeeded"]
      it is not cleaned up: ["notes?.source?.phase !== 'Promoted'", false]
  - file: libs/members/adoption/restart.ts
    tests: libs/members/adoption/guards.test.ts
    guards:
      its data is on no PVC: ["!workload.pvcMounts.includes(mount)", false]
      it was restarted before: ["restartedRun !== null", false]
  - file: libs/members/source/pod.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      the report is of an earlier attempt: ["report.sinceMs === order.sinceMs", true]
  - file: libs/engines/postgres/source/pg-upgrade.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      the new image has another collation version: ["reindex(copy)", undefined]
      the index was stale already: ["(await staleIn(source(database))).length > 0", false]
  - file: libs/engines/postgres/steps/index.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      the fence is lifted: ["isDeepStrictEqual(confirming, fencingStandbys)", true]
      the primary may still acknowledge writes: ["moved(`${args.name} may still acknowledge writes`)", "done"]
  - file: libs/engines/postgres/steps/standby.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      WAL of the source is missing: ["await server.finishReplay(position, confirming)", "await server.finishReplay(position, confirming), true"]
      the source has used that timeline: ["standby.timeline < timeline", true]
  - file: libs/members/source/plan.ts
    tests: libs/members/source/guards.test.ts
    guards:
      the source is not drained: ["report.isDone", true, 3]
      the sides differ: ["report.problems?.length", false]
      the source takes writes: ["spec.standby && isSourceWritable", false]
      the first copy is not complete: ["spec.standby && isCopying", false]
      the pod has not looked at the source yet: ["report.isPending", false]
      the source is an archive without a last position: ["spec.archive && position === undefined", false]
      the cluster is not detached: ["!report.isDone", false]
      the cluster may still take writes: ["!isDone", false, 2]
  - file: libs/members/source/pod.ts
    tests: libs/members/source/guards.test.ts
    guards:
      the report is of another phase: ["report.phase === order?.phase", true]
      the pod is of another cluster: ["pod && pod.ownerUid !== world.cluster.uid", false]
      the pod was made for another source: ["hasDigestOf(wantedPod(world, source.value), pod)", true]
  - file: libs/members/source/handover.ts
    tests: libs/members/source/guards.test.ts
    guards:
      another standby has the token: ["holder === id", true]
  - file: services/backup/source.ts
    tests: services/backup/guards-cutover.test.ts
    guards:
      the source is not demoted: ["before.isSourceWritable", false]
      the clients of a migration may still write: ["!isStandby && !adoption && writes.quietForMs() < quietMs", false]
      the copy lags: ["!before.isCaughtUp", false]
      replication is broken: ["!isStreaming(found)", false, 2]
      the last comparison finds a difference: ["comparison.atRest(tended)", "() => {}"]
      the source was written to during the comparison: ["after.position !== before.position", false, 1]
      the source has become writable again: ["after.isSourceWritable", false]
      the source does not hand over: ["refusal !== undefined", false]
      the source was written to before the handover: ["(await look(working)).position !== after.position", false]
      its own replication has stopped: ["broken.length > 0", false]
      it gets no new heartbeat: ["heartbeat === (earlier.get(name) ?? heartbeat)", false]
      it has not applied all that it has received: ["!isApplied", false]

replacement:
  - file: libs/members/departure/replace.ts
    tests: libs/engines/clouds.test.ts
    guards:
      its zone may get a new node: ["zone !== undefined", false]
      the node of its zone is only cordoned: ["node === null || node?.ready === false", "node === null || node?.cordoned"]
  - file: libs/members/departure/replace.ts
    tests: libs/engines/guards.test.ts
    guards:
      the cluster is not at full strength: ["servingWithout(world, []).length < Math.max(world.template.members, world.pods.length)", false]
      another member is losing its PVC: ["other.name !== pod.name && isGivenUp(world, other)", false]
      reconciliation is paused: ["!mayRun(world, 'replace')", false]
      the engine needs the member: ["whyIrreplaceable?.(world, pod.name)", undefined]
      a second member is about to stop: ["ending && pod.ready", false]
      the node may only be rebooting: ["atMs <= nowMs", true]
      replaceAfter is never: ["template.replaceAfter === 'never'", false]
      only its kubelet has failed: ["answers(world, pod)", false]
      the disk of another member has failed: ["diskFaultOf(world, other.name)", false]
      the member is needed again: ["whyNotNow(world, pod) ?? whyIrreplaceable?.(world, pod.name)", undefined]
      the others are no majority: ["majorityServes(world, [name], voters)", true]
      the majority rests on a terminating PVC: ["survives?.([name, ...going])", true]
  - file: libs/engines/postgres/departure.ts
    tests: libs/engines/guards.test.ts
    guards:
      the primary is down: ["!isRunningPrimary(primary) || primary.pod.deleting", false]
      a switchover is in progress: ["notes?.leader?.heir", false]
  - file: libs/members/plan.ts
    tests: libs/engines/guards.test.ts
    guards:
      the pods cannot be read: ["unread.length > 0", false]
  - file: libs/members/departure/storage-move.ts
    tests: libs/engines/guards.test.ts
    guards:
      the data does not fit: ["used > fittingShare * bytesOf(size)", false]
      the use of a volume is unknown: ["readingOf(world.facts, name) === undefined", false]
  - file: libs/engines/nats/stuck-leader.ts
    tests: libs/engines/nats/stuck-leader.test.ts
    guards:
      it leads no stream: ["leaders.includes(name)", true]
  - file: libs/engines/nats/nodes.ts
    tests: libs/engines/guards.test.ts
    guards:
      it has the only replica of a stream: ["missing > 0", false]
      a replica is on a server that is not current: ["!current.includes(other)", false]
      the streams cannot be listed: ["'its streams cannot be listed'", undefined]
      the meta group would have no majority: ["whyNoMajority(world, name, wantedNames(world))", undefined]
  - file: libs/engines/zookeeper/runbook.ts
    tests: libs/engines/guards.test.ts
    guards:
      the ensemble would have no majority: ["whyNoMajority(world, name, world.voting?.voters)", undefined]
  - file: libs/engines/zookeeper/steps/index.ts
    tests: libs/engines/guards.test.ts
    guards:
      it has become a voter: ["voters.includes(name)", false]
      no server confirms the voters: ["answers.length === 0", false]
  - file: libs/engines/app/situations/leave.ts
    tests: libs/engines/guards.test.ts
    guards:
      spec.leave refuses: ["reply.value.exitCode === 0", true]
  - file: libs/engines/postgres/departure.ts
    tests: libs/engines/postgres/guards.test.ts
    guards:
      the member is the primary: ["primary?.name === name", false]
  - file: libs/engines/redis/departure.ts
    tests: libs/engines/redis/guards.test.ts
    guards:
      the member is a primary: ["primary.name === name", false, 1]
      the nodes disagree on a slot: ["!isSettled", false]
      a slot is migrating: ["report?.moving.length", false]
      the primary is terminating: ["!areServing", false]
  - file: libs/engines/mysql/departure.ts
    tests: libs/engines/mysql/guards.test.ts
    guards:
      the member is the primary: ["primary.name === name", false]
      the others are no majority: ["whyNoMajority(world, name, servers.map((server) => server.name),)", undefined]
  - file: libs/engines/mongodb/departure.ts
    tests: libs/engines/mongodb/guards.test.ts
    guards:
      the member is the primary: ["primary.name === name", false]
      there is no primary: ["'no primary is available'", undefined]
  - file: libs/engines/mongodb/situations/membership.ts
    tests: libs/engines/mongodb/guards.test.ts
    guards:
      only one member is current: ["members.filter(({ report }) => report?.isCurrent).length < 2", false, 1]
      another member is unready: ["unavailableIn(world).some((name) => !stale.some((each) => each.name === name))", false]
      it has been a voter: ["set?.others.includes(name) === true", true]
  - file: libs/engines/mongodb/steps/index.ts
    tests: libs/engines/mongodb/guards.test.ts
    guards:
      the member has fallen behind: ["!isCurrent", false]
      no majority confirms all writes: ["primary.confirm()", undefined]
  - file: libs/engines/kafka/nodes.ts
    tests: libs/engines/kafka/guards.test.ts
    guards:
      the other controllers have no quorum: ["!majorityServes(world, [name], voters)", false]
      a partition has no leader: ["leaderless > 0", false]
      it has the only in-sync replica: ["sole?.[number]", false]
      a partition would fall below min.insync.replicas: ["needed[number]", false, 1]
  - file: libs/engines/kafka/steps/index.ts
    tests: libs/engines/kafka/guards.test.ts
    guards:
      the member still votes: ["voter.number === number", false]
      the member still has replicas: ["has.length > 0", false]
  - file: libs/engines/cassandra/nodes.ts
    tests: libs/engines/cassandra/guards.test.ts
    guards:
      another member is down: ["servingWithout(world, [name]).length < others.length", false]
      a dead node is not replaced yet: ["world.ring.lost.length > 0", false]
      another member is still streaming: ["places[other].replaces", false]
      another member is not repaired: ["places[other]?.unrepaired", false]
      a member is being decommissioned: ["world.notes?.leaving !== undefined", false]
      a keyspace has one replica: ["(report.fewestCopies ?? 2) < 2", false]
  - file: libs/engines/cassandra/situations/recovery.ts
    tests: libs/engines/cassandra/guards.test.ts
    guards:
      a member that it would stream from is down: ["pods.every((pod) => servesIn(world, pod))", true]
      the members run different versions: ["isMixed(world)", false, 1]
  - file: libs/engines/cassandra/steps/index.ts
    tests: libs/engines/cassandra/guards.test.ts
    guards:
      the member is still in the ring: ["mayBeInRing(left.id, report) !== (left.stays === true)", false]
  - file: libs/engines/cassandra/facts.ts
    tests: libs/engines/cassandra/guards.test.ts
    guards:
      the member is only changing its address: ["tokenless.includes(id)", false]
  - file: libs/engines/etcd/departure.ts
    tests: libs/engines/etcd/guards.test.ts
    guards:
      another member is joining: ["each.isLearner || !each.started", false]
  - file: libs/engines/etcd/situations/members.ts
    tests: libs/engines/etcd/guards.test.ts
    guards:
      the member has lost its data, and with it its votes: ["isKept(member.claim)", true]
      its pod still runs: ["pods.some((pod) => pod.name === claim.name)", false]
  - file: libs/engines/etcd/steps/membership.ts
    tests: libs/engines/etcd/guards.test.ts
    guards:
      the rest would have no quorum: ["able.length < quorumOf(args.others.length)", false]
      the voters have changed: ["idsOf(voters) !== idsOf(args.others)", false]
      the member has become the leader: ["leaderId === args.id", false]
      the membership has changed: ["idsOf(members) !== args.members.toSorted().join()", false]
      another change is in flight: ["members.find(isJoining)", false]
      the member that is asked has no quorum: ["await reachesQuorum(client)", true, 1]
  - file: libs/engines/etcd/steps/evidence.ts
    tests: libs/engines/etcd/guards.test.ts
    guards:
      etcd lists it after all: ["nameFromPeerUrls(member.peerUrls) === name", false]
  - file: libs/controllers/restore/replace.ts
    tests: libs/controllers/restore/guards.test.ts
    guards:
      the Restore does not ask to replace: ["!replace", false, 2]
      the cluster has no PVCs to set aside: ["!mayEnd", false]
      a later Restore has run: ["laterBackup !== undefined", false]
      the backup is of one member, and the cluster serves again: ["member !== undefined", false]
      the cluster is a standby: ["follows", false, 2]

volumes:
  - file: libs/members/storage/extra-volumes/retention.ts
    tests: libs/engines/guards-volumes.test.ts
    guards:
      the log is recorded as being on it: ["!claim.needs?.includes(volume.volume)", true]
      the pod still mounts it: ["!pod?.volumes?.includes(volume.volume)", true]
      no server has run without it: ["pod?.ready === true", true]
      it may have files: ["rules.logFiles !== undefined", true]
      the log is retained for longer: ["keepUntilMs <= nowMs", true]
      the log is retained for ever: ["keepUntilMs !== null", true, 1]
      its data PVC may yet be restored: ["isRestored", false, 2]
  - file: libs/members/storage/extra-volumes/needs.ts
    tests: libs/engines/guards-volumes.test.ts
    guards:
      the log may not have moved back yet: ["pod?.ready", true]
  - file: libs/members/storage/extra-volumes/loss.ts
    tests: libs/engines/guards-volumes.test.ts
    guards:
      the other members commit no write: ["!commits(world)", false]
  - file: libs/members/storage/extra-volumes/create.ts
    tests: libs/engines/guards-volumes.test.ts
    guards:
      the member had data on it: ["partialLossOf(world, number)", false]
  - file: libs/controllers/restore/shared-pvc.ts
    tests: libs/engines/guards-volumes.test.ts
    guards:
      the PVC is ReadWriteOnce: ["mode.endsWith('Many')", true]

retention:
  - file: libs/members/storage/keep-until.ts
    tests: libs/engines/guards.test.ts
    guards:
      its retention has not expired: ["leftMs <= 0", true]
      it is retained forever: ["claim.keepUntilMs != null", true]
      a cluster owns it again: ["claim.ownerUid === null", true]
      it is a restored copy: ["!isRestored", true]
  - file: libs/members/upkeep.ts
    tests: libs/engines/guards.test.ts
    guards:
      the cluster has not formed again: ["isOpen(notes) && !resource.replacement", "!resource.replacement"]
      a restore is replacing the data: ["!resource.replacement", true]
  - file: libs/members/storage/pvc-retention.ts
    tests: libs/engines/guards.test.ts
    guards:
      keepAfterDelete has not passed: ["untilMs <= nowMs", true]
      the retention is unreadable: ["durationMs(report.keep) ?? Infinity", "durationMs(report.keep) ?? 0"]
      one is marked forever: ["marks.includes(null)", false]
      a restore of the namespace has brought them: ["claims.some(({ isRestored }) => isRestored)", false]
  - file: libs/members/situations/deletion.ts
    tests: libs/engines/guards.test.ts
    guards:
      the deletion orphans them: ["facts.resource?.orphaning", false]
      they belong to another resource: ["ownerUid === uid", true]
  - file: services/backup/delete-old.ts
    tests: services/backup/guards-retention.test.ts
    guards:
      it is of another cluster: ["manifest?.cluster.uid === job.cluster.uid", "manifest !== undefined"]
      a Restore names it: ["!job.spared?.includes(folder)", true]
      a restore has marked it: ["await isNeeded(store, folder, nowMs, signal)", false]
      it is the backup of this job: ["folder <= job.folder", true]
      it may still be running: ["nowMs - timeInName(folder) > abandonedMs", true]
      its manifest is only unreadable: ["!error", true]
      a backup in the window needs it: ["bases.reverse()", "bases"]
      an unreadable backup may need it: ["backups.find(({ error }) => error)?.error", undefined]
      a restore of a daily backup needs it: ["isNeeded(store, folder, nowMs, signal)", false, 2]
      the first backup of another schedule may be running: ["scheduleOf(each) === name", true]
      every later backup is a snapshot: ["folder === offsite", false]
      the job is not of the schedule: ["job.owner === 'manual'", false]
  - file: services/backup/retention.ts
    tests: services/backup/guards-retention.test.ts
    guards:
      it is within keep: ["isWithin(each, keep)", false]
      it was taken without keep: ["manifest.keep === undefined", false]
      it has a longer keep of its own: ["isWithin({ folder, manifest }, ownKeep)", false]
      it is a manual one with a longer keep: ["isManual(each)", false, 1]
      alsoKeep retains it: ["periodic(ordinary, policy)", "[]"]
      PITR to the start of the window needs it: ["each.folder >= base.folder", false]
      the newer one is an extra backup: ["!manifest.extra", true]
      it is the last complete one: ["index === 0", false, 1]
      it is of another schedule: ["manifest.schedule ?? mainSchedule", mainSchedule]
      a manual Backup finds it: ["job.owner !== 'manual'", true]
  - file: services/backup/chunks/prune.ts
    tests: services/backup/guards-retention.test.ts
    guards:
      a backup is running: ["await isLeased(place, 'backup')", false]
      the file is no chunk: ["/\\/[0-9a-f-]+\\.zst$/.test(name)", true]
  - file: libs/controllers/backup/job.ts
    tests: services/backup/guards-retention.test.ts
    guards:
      its destination is spelt otherwise: ["isDeepStrictEqual(place?.to, to)", true]
      the schedule keeps more: ["keep !== scheduled", false]

snapshots:
  - file: libs/members/backup/give-way.ts
    tests: libs/engines/give-way.test.ts
    guards:
      more is free than the backup retains: ["backupBytes >= use.capacityBytes - use.usedBytes", true]
      the volume is full of other data: ["backupBytes > 0", true]
  - file: libs/controllers/backup/snapshots.ts
    tests: libs/controllers/backup/snapshots.test.ts
    guards:
      that of the data is not cut yet: ["!isDue", false]
      the log has no snapshot yet: ["own.length === own[0]?.record?.volumes.length", true]
      that of the log is not cut yet: ["each.isCut", true]
      a foreign snapshot has that name: ["record?.folder === notes.folder", true]
      the member may have restarted: ["facts.progress?.snapshot?.stage === 'ended'", true]
      the other is not ready: ["each.isReady", true]
  - file: libs/controllers/backup/steps.ts
    tests: libs/controllers/backup/snapshots.test.ts
    guards:
      Quorate has not made it: ["record?.folder !== folder", false]
  - file: libs/members/backup/snapshots/objects.ts
    tests: libs/controllers/backup/snapshots.test.ts
    guards:
      a snapshot is gone: ["found[0]?.record?.volumes", undefined]
      a snapshot is not ready: ["!snapshot.isReady", false]
  - file: libs/members/backup/snapshots/replica.ts
    tests: libs/engines/snapshots.test.ts
    guards:
      its member has other data by now: ["uid === record.claimUid", true]
      its member does not serve: ["servesIn(world, pod)", true]
      it is of another version or config: ["isSameServer", true, 2]
      a member that began since is gone: ["!isKept(pvcOf(world, later))", false]
      it is larger than the new PVC: ["bytesOf(source.size)", "0"]
      it is of another StorageClass: ["isOfOtherClass(view, source)", false]

tenancy:
  - file: libs/members/auth/users.ts
    tests: libs/engines/guards.test.ts
    guards:
      the Users cannot be listed: ["mayRevoke(facts, name)", true]
  - file: libs/members/tenants/admission.ts
    tests: libs/members/tenants/guards.test.ts
    guards:
      its namespace is no tenant: ["namespace !== host.namespace", false]
      its name lacks the prefix: ["!owns(tenant, name)", false]
      its name belongs to a tenant: ["each !== tenant && owns(each, caseOf(kind, name))", false]
      its name is in the spec of the cluster: ["listed.get(keyOf(name))", undefined]
      its name is reserved: ["whyInvalid?.(name)", undefined]
      another resource holds the name: ["held.get(keyOf(name))", undefined]
      a newer resource has had the name first: ["Number(!showsName(object, name))", 0]
      the quota is used up: ["(counts.get(namespace) ?? 0) >= max", false]
      the policy retains it: ["specOf(object)['deletionPolicy'] === 'Delete'", true]
      the resource is not deleted: ["object.metadata.deletionTimestamp !== undefined", true]
      the resource was never Ready: ["holdsData(host, object, name)", true]
      the record is of another cluster: ["record === recordOf(host, object, name)", true]
      the namespace has lost its access: ["!refusal", true]
  - file: libs/members/spec/tenants.ts
    tests: libs/members/tenants/guards.test.ts
    guards:
      its name only begins like the prefix: ["plain(name).startsWith(`${prefix}_`)", "plain(name).startsWith(prefix)"]
  - file: libs/members/tenants/status.ts
    tests: libs/members/tenants/guards.test.ts
    guards:
      the resource was recreated since the plan: ["foundUid !== uid", false]
      the resource was edited since the plan: ["found !== generation", false]
      its finalizer was removed since the plan: ["!asksForDeletion(object)", false]
  - file: libs/members/tenants/takeover.ts
    tests: libs/members/tenants/guards.test.ts
    guards:
      it is a superuser: ["found.length > 0", false]
      it has rights to other data: ["!hasPrefix(prefix, on)", false]
      one of its roles has too much: ["isRole && !seen.has(on)", false]
  - file: libs/members/tenants/secrets.ts
    tests: libs/members/tenants/guards.test.ts
    guards:
      the Secret has no owner: ["!isOf(origin, present)", false]
  - file: libs/kube/object.ts
    tests: libs/members/tenants/guards.test.ts
    guards:
      the Secret is of another User: ["owner.name === name", true]
      the Secret is of a User of another API group: ["groupOf(owner.apiVersion) !== group", false]
  - file: libs/members/auth/revocation.ts
    tests: libs/members/tenants/guards.test.ts
    guards:
      its namespace is still a tenant: ["each.namespace === namespace", false]
      the resources cannot be listed: ["facts.tenants?.ok === false", false]
  - file: libs/members/tenants/confinement.ts
    tests: libs/engines/guards-tenancy.test.ts
    guards:
      the database is of another tenant: ["owns(tenant, name)", true]
      a User beside the cluster reaches into a tenant: ["reaches(name, each)", false]
      the namespace is allowed another role: ["isDeepStrictEqual(each, entry)", true]
      the role is no User of the namespace: ["peers.includes(name)", true]
  - file: libs/members/tenants/access.ts
    tests: libs/engines/guards-tenancy.test.ts
    guards:
      the User has a field that its engine does not take: ["!known.includes(field)", false]
      its owner is of another namespace: ["namespaceOf.get(owner) === origin.namespace", true]
      its owner is the user of the cluster: ["!tenant", true]
  - file: libs/members/spec/tenants.ts
    tests: libs/engines/guards-tenancy.test.ts
    guards:
      two prefixes overlap: ["reaches(`${prefix}_*`, other)", false]
      a prefix is reserved: ["reserved.test(prefix)", false]
      a prefix covers a database of the spec: ["owns(each, field === 'topics' ? name : name.toLowerCase())", false]
      its pattern can match the keys of a tenant: ["head !== pattern", false]
  - file: libs/engines/kafka/topic-resources.ts
    tests: libs/engines/guards-tenancy.test.ts
    guards:
      it has more partitions than its namespace may have: ["partitions > max", false, 1]
  - file: libs/engines/kafka/listeners/anonymous.ts
    tests: libs/engines/kafka/guards.test.ts
    guards:
      the ports of a member admit clients without a certificate: ["anonymousSetting in parts", true]
      anonymous clients are superusers on a member: ["members.every(enforcesAcls)", true]

health:
  - file: libs/members/health/model.ts
    tests: libs/engines/guards.test.ts
    guards:
      a synchronous standby does not stream: ["isMet(failover, left)", true]
      another member is terminating: ["state !== 'terminating'", true]
      the ensemble needs its vote: ["areEnough(set, new Set([...left, ...heldUp]))", true]
  - file: libs/members/health/model.ts
    tests: libs/engines/redis/guards.test.ts
    guards:
      a replica is missing: ["isMet(failover, left)", true]
      no majority of primaries could vote: ["areEnough(set, new Set([...left, ...heldUp]))", true]
  - file: libs/engines/redis/health.ts
    tests: libs/engines/redis/guards.test.ts
    guards:
      its replica is disconnected: ["report.isLinked", true]
  - file: libs/members/health/model.ts
    tests: libs/engines/mysql/guards.test.ts
    guards:
      the group needs the vote: ["areEnough(set, new Set([...left, ...heldUp]))", true]
  - file: libs/members/health/model.ts
    tests: libs/engines/mongodb/guards.test.ts
    guards:
      the others are no majority: ["areEnough(set, new Set([...left, ...heldUp]))", true]
      no other member is electable: ["isMet(failover, left)", true]
  - file: libs/members/health/model.ts
    tests: libs/engines/kafka/guards.test.ts
    guards:
      the controllers need its vote: ["areEnough(set, new Set([...left, ...heldUp]))", true]
      a partition needs the broker: ["essential.includes(member)", false]
  - file: libs/members/health/model.ts
    tests: libs/engines/cassandra/guards.test.ts
    guards:
      QUORUM needs every replica: ["essential.includes(member)", false]
      the ring has a dead node: ["areEnough(set, new Set([...left, ...heldUp]))", true]
  - file: libs/members/health/model.ts
    tests: libs/engines/etcd/guards.test.ts
    guards:
      the quorum needs the member: ["areEnough(set, new Set([...left, ...heldUp]))", true]
  - file: libs/members/status/availability.ts
    tests: libs/engines/guards.test.ts
    guards:
      a one-time copy is not compared yet: ["notes?.copyCheck", false]
  - file: libs/members/health/members.ts
    tests: libs/engines/guards.test.ts
    guards:
      the majority rests on a terminating pod: ["isTerminating(pod)", false]

gate:
  - file: libs/members/gate/spare.ts
    tests: libs/engines/guards-gate.test.ts
    guards:
      the majority needs the member: ["unfit.length > 0", false]
      another member is terminating: ["ending && isReady(state)", false]
      a partition has come to need the broker: ["health.whyNeeded?.(member)", undefined]
      no replica is known to have it all: ["set.leader === member", false]
  - file: libs/members/gate/gate.ts
    tests: libs/engines/guards-gate.test.ts
    guards:
      another member has failed since the plan: ["failed && isReady(now.state)", false]
      the member has become the leader: ["now.isLeader && !planned.isLeader", false]
      the member has recovered: ["isReady(now.state) && !isReady(planned.state)", false]

defaults:
  - file: libs/controllers/defaults/complete.ts
    tests: libs/controllers/defaults/guards.test.ts
    guards:
      the cluster runs without it: ["off.includes(name)", false, 2]
      the spec waives it: ["!isWaived(protection, spec)", true]
      the spec asks for the protection: ["!protection.isOn(spec)", true]
      the spec sets the waiver to false: ["spec[waiver.field] === undefined", true]
      Quorate has admitted it before: ["before[field]", undefined]
      the PVCs record that it was admitted: ["choices[strictName]", true]
      the user has changed it: ["isDeepStrictEqual(valueAt(spec, field.split('.')), value)", true]
      the manifest has it: ["!isApplied(field.split('.'))", true]
      the manifest has tls without it: ["isMerged && valueAt(rest, path)", false]
      the cluster lacks it: ["off.includes(each.name)", false]
      it is waived: ["isWaived(each, spec)", false]
  - file: libs/controllers/defaults/plan.ts
    tests: libs/controllers/defaults/guards.test.ts
    guards:
      a choice without a default is open: ["unstated.length > 0", false]
