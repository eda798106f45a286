# A patch for the ConfigMap argocd-cm. Generated from health.lua by "npm run generate".
data:
  resource.customizations.health.etcd.database.coreos.com_EtcdCluster: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_Redis: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_Postgres: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.mysql.oracle.com_Cluster: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_MongoDB: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_ZooKeeper: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_Kafka: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_Cassandra: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_Nats: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_App: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_Backup: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_Restore: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.etcd.database.coreos.com_EtcdBackup: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.etcd.database.coreos.com_EtcdRestore: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.mysql.oracle.com_Backup: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.mysql.oracle.com_BackupSchedule: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.mysql.oracle.com_Restore: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_Preset: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_Upgrade: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_StagingCopy: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_User: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_Database: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
  resource.customizations.health.quorate.io_Topic: |
    -- The Argo CD health check of every kind of Quorate. See docs/operations/gitops.md.

    local function condition(type)
      for _, each in ipairs(obj.status.conditions or {}) do
        if each.type == type then return each end
      end
      return {}
    end

    local function health(status, cause)
      return { status = status, message = cause.message }
    end

    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "waiting for Quorate" }
    end
    if condition("Stalled").status == "True" then return health("Degraded", condition("Stalled")) end
    if obj.spec.paused then return { status = "Suspended", message = "spec.paused is true" } end
    if condition("Degraded").status == "True" then return health("Degraded", condition("Degraded")) end
    for _, type in ipairs({ "Stopped", "MaintenancePending" }) do
      if condition(type).status == "True" then return health("Suspended", condition(type)) end
    end
    if condition("Reconciling").status == "True" then return health("Progressing", condition("Reconciling")) end
    return health(condition("Ready").status == "True" and "Healthy" or "Progressing", condition("Ready"))
