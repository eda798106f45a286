# Generated from deploy/monitoring/alerts.ts by "npm run generate".
groups:
  - name: quorate
    rules:
      - alert: QuorateAbsent
        expr: absent(count(quorate_tasks) and count(quorate_build_info{service=~"operator|watcher"} or quorate_build_info{exported_service=~"operator|watcher"}) and count(quorate_build_info{service=~"operator|observer"} or quorate_build_info{exported_service=~"operator|observer"}))
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: Quorate is not running, or is not scraped. Its failovers and backups, and the alerts on clusters, have stopped.
          runbook_url: docs/operations/troubleshooting.md#quorate-is-absent
      - alert: QuorateKubernetesUnreachable
        expr: (min by (kube) (quorate_kube_answers)) == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The API server of {{ $labels.kube }} is unreachable, or rejects the credentials of Quorate.
          runbook_url: docs/operations/troubleshooting.md#quorate-is-not-ready
      - alert: QuorateReconcilesQueueing
        expr: (max by (kube) (quorate_task_age_seconds)) > 60
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Reconciles in {{ $labels.kube }} wait {{ $value | humanizeDuration }} for a worker.
          runbook_url: docs/operations/troubleshooting.md#reconciles-are-queueing
      - alert: QuorateDeadLetters
        expr: (sum(increase(quorate_dead_letters_total[1h]))) > 0
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: Quorate has moved unusable messages to the stream DEAD.
          runbook_url: docs/operations/troubleshooting.md#messages-are-in-the-stream-dead
  - name: quorate-clusters
    rules:
      - alert: QuorateClusterUnavailable
        expr: (max by (kube, cluster_namespace, engine, cluster) (quorate_cluster_condition{condition="Available",reason!="Stopped"}) unless on (kube, cluster_namespace, engine, cluster) quorate_cluster_phase{phase="Creating"}) == 0 unless on (kube, cluster_namespace, engine, cluster) quorate_cluster_phase{phase=~"Stopped|Starting"}
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: the cluster does not serve clients."
          runbook_url: docs/operations/troubleshooting.md#the-cluster-is-unavailable
      - alert: QuorateClusterBlocked
        expr: (max by (kube, cluster_namespace, engine, cluster) (quorate_cluster_condition{condition="Blocked",reason!="ApprovalRequired"})) == 1 unless on (kube, cluster_namespace, engine, cluster) quorate_cluster_phase{phase=~"Stopped|Starting"}
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: Quorate cannot proceed without you."
          runbook_url: docs/operations/troubleshooting.md#the-cluster-is-blocked
      - alert: QuorateDiskTakesNoWrites
        expr: (max by (kube, cluster_namespace, engine, cluster) (quorate_cluster_condition{condition="Degraded",reason=~"DiskStalled|DiskFailed|MemberHung"})) == 1 unless on (kube, cluster_namespace, engine, cluster) quorate_cluster_phase{phase=~"Stopped|Starting"}
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: a member's volume has stalled or failed."
          runbook_url: docs/operations/troubleshooting.md#a-disk-hangs-or-has-failed
      - alert: QuorateClusterDegraded
        expr: (max by (kube, cluster_namespace, engine, cluster) (quorate_cluster_condition{condition="Degraded"})) == 1 unless on (kube, cluster_namespace, engine, cluster) quorate_cluster_phase{phase=~"Stopped|Starting"}
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: the condition Degraded names a problem."
          runbook_url: docs/operations/troubleshooting.md#the-cluster-is-degraded
      - alert: QuorateNoFaultTolerance
        expr: (sum by (kube, cluster_namespace, engine, cluster) (1 - max by (kube, cluster_namespace, engine, cluster, member) (quorate_member_ready)) * (max by (kube, cluster_namespace, engine, cluster) (quorate_cluster_fault_tolerance) == bool 0)) > 0 unless on (kube, cluster_namespace, engine, cluster) quorate_cluster_phase{phase=~"Stopped|Starting"}
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: members are down, and the loss of one more would stop the cluster."
          runbook_url: docs/operations/troubleshooting.md#the-cluster-is-degraded
      - alert: QuorateFailover
        expr: (time() - max by (kube, cluster_namespace, engine, cluster) (quorate_failover_last_timestamp_seconds)) < 900 unless on (kube, cluster_namespace, engine, cluster) quorate_cluster_phase{phase=~"Stopped|Starting"}
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: the primary was lost, and another member has taken its place."
          runbook_url: docs/operations/troubleshooting.md#a-failover-has-happened
      - alert: QuorateReplicaBehind
        expr: (max by (kube, cluster_namespace, engine, cluster, member) (quorate_member_replication_in_sync)) == 0 unless on (kube, cluster_namespace, engine, cluster) quorate_cluster_phase{phase=~"Stopped|Starting"}
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: {{ $labels.member }} lags, or does not replicate."
          runbook_url: docs/operations/troubleshooting.md#a-replica-lags
      - alert: QuorateVolumeFilling
        expr: (max by (kube, cluster_namespace, engine, cluster, member) (quorate_member_volume_used_bytes / quorate_member_volume_capacity_bytes)) > 0.85 unless on (kube, cluster_namespace, engine, cluster) quorate_cluster_phase{phase=~"Stopped|Starting"}
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: the volume of {{ $labels.member }} is {{ $value | humanizePercentage }} full."
          runbook_url: docs/operations/troubleshooting.md#the-disk-is-full
      - alert: QuorateVolumeAlmostFull
        expr: (max by (kube, cluster_namespace, engine, cluster, member) (quorate_member_volume_used_bytes / quorate_member_volume_capacity_bytes)) > 0.95 unless on (kube, cluster_namespace, engine, cluster) quorate_cluster_phase{phase=~"Stopped|Starting"}
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: the volume of {{ $labels.member }} is {{ $value | humanizePercentage }} full."
          runbook_url: docs/operations/troubleshooting.md#the-disk-is-full
      - alert: QuorateBackupFailing
        expr: (max by (kube, cluster_namespace, engine, cluster, condition) (quorate_cluster_condition{condition=~"BackedUp|BackedUpContinuously",reason!="NoneYet"})) == 0 unless on (kube, cluster_namespace, engine, cluster) quorate_cluster_phase{phase=~"Stopped|Starting"}
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: {{ $labels.condition }} is False: a backup has failed, is overdue or damaged, or archiving has stalled."
          runbook_url: docs/operations/troubleshooting.md#a-backup-or-restore-fails
      - alert: QuorateRestoreTestFailed
        expr: (max by (kube, cluster_namespace, engine, cluster) (quorate_drill_failed)) == 1 unless on (kube, cluster_namespace, engine, cluster) quorate_cluster_phase{phase=~"Stopped|Starting"}
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: the latest drill could not restore a backup."
          runbook_url: docs/operations/troubleshooting.md#a-backup-or-restore-fails
      - alert: QuorateCertificateExpiring
        expr: ((max by (kube, cluster_namespace, engine, cluster) (quorate_certificate_expiry_timestamp_seconds) - time()) / clamp_max((max by (kube, cluster_namespace, engine, cluster) (quorate_certificate_expiry_timestamp_seconds) - max by (kube, cluster_namespace, engine, cluster) (quorate_certificate_start_timestamp_seconds)) / 6, 14 * 86400)) < 1 unless on (kube, cluster_namespace, engine, cluster) quorate_cluster_phase{phase=~"Stopped|Starting"}
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: a certificate has not been renewed, and expires soon."
          runbook_url: docs/operations/troubleshooting.md#a-certificate-expires
  - name: quorate-databases
    rules:
      - alert: QuorateMetricsMissing
        expr: (min by (cluster_namespace, engine, cluster, member) ({__name__=~"up|redis_up|pg_up|mysql_up|mongodb_up",engine!="",member!=""})) == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: Prometheus cannot scrape {{ $labels.member }}, or its exporter cannot query the server."
          runbook_url: docs/operations/troubleshooting.md#database-metrics-are-missing
      - alert: QuorateEtcdQuotaHigh
        expr: (sum by (cluster_namespace, engine, cluster, member) (etcd_mvcc_db_total_size_in_bytes{engine="etcd"}) / (sum by (cluster_namespace, engine, cluster, member) (etcd_server_quota_backend_bytes{engine="etcd"}) > 0)) > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: {{ $labels.member }} uses {{ $value | humanizePercentage }} of quota-backend-bytes."
          runbook_url: docs/operations/troubleshooting.md#the-disk-is-full
      - alert: QuorateRedisConnectionsHigh
        expr: (sum by (cluster_namespace, engine, cluster, member) (redis_connected_clients{engine="redis"}) / (sum by (cluster_namespace, engine, cluster, member) (redis_max_clients{engine="redis"}) > 0)) > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: {{ $labels.member }} uses {{ $value | humanizePercentage }} of its connections."
          runbook_url: docs/operations/troubleshooting.md#connections-are-running-out
      - alert: QuoratePostgresConnectionsHigh
        expr: (sum by (cluster_namespace, engine, cluster, member) (pg_stat_database_numbackends{engine="postgres"}) / (sum by (cluster_namespace, engine, cluster, member) (pg_settings_max_connections{engine="postgres"}) > 0)) > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: {{ $labels.member }} uses {{ $value | humanizePercentage }} of its connections."
          runbook_url: docs/operations/troubleshooting.md#connections-are-running-out
      - alert: QuorateMysqlConnectionsHigh
        expr: (sum by (cluster_namespace, engine, cluster, member) (mysql_global_status_threads_connected{engine="mysql"}) / (sum by (cluster_namespace, engine, cluster, member) (mysql_global_variables_max_connections{engine="mysql"}) > 0)) > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: {{ $labels.member }} uses {{ $value | humanizePercentage }} of its connections."
          runbook_url: docs/operations/troubleshooting.md#connections-are-running-out
      - alert: QuorateKafkaPartitionsUnwritable
        expr: (sum by (cluster_namespace, engine, cluster) (kafka_controller_kafkacontroller_offlinepartitionscount{engine="kafka"}) + sum by (cluster_namespace, engine, cluster) (kafka_server_replicamanager_underminisrpartitioncount{engine="kafka"})) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: {{ $value }} partitions have no leader, or fewer in-sync replicas than min.insync.replicas."
          runbook_url: docs/operations/troubleshooting.md#kafka-partitions-refuse-writes
      - alert: QuorateKafkaConsumerLagging
        expr: (max by (kube, cluster_namespace, engine, cluster, group, topic) (quorate_kafka_consumer_lag{engine="kafka"}) >= max by (kube, cluster_namespace, engine, cluster, group, topic) (quorate_kafka_consumer_lag{engine="kafka"} offset 5m)) > 1000
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: the group {{ $labels.group }} is {{ $value }} messages behind on {{ $labels.topic }}, and is not catching up."
          runbook_url: docs/operations/troubleshooting.md#a-kafka-consumer-lags
      - alert: QuorateNatsConnectionsHigh
        expr: (sum by (cluster_namespace, engine, cluster, member) (gnatsd_varz_connections{engine="nats"}) / (sum by (cluster_namespace, engine, cluster, member) (gnatsd_varz_max_connections{engine="nats"}) > 0)) > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: {{ $labels.member }} uses {{ $value | humanizePercentage }} of its connections."
          runbook_url: docs/operations/troubleshooting.md#connections-are-running-out
      - alert: QuorateNatsStoreHigh
        expr: (sum by (cluster_namespace, engine, cluster, member) (gnatsd_varz_jetstream_stats_storage{engine="nats"}) / (sum by (cluster_namespace, engine, cluster, member) (gnatsd_varz_jetstream_config_max_storage{engine="nats"}) > 0)) > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.engine }} {{ $labels.cluster_namespace }}/{{ $labels.cluster }}: {{ $labels.member }} uses {{ $value | humanizePercentage }} of max_file_store."
          runbook_url: docs/operations/troubleshooting.md#the-disk-is-full
