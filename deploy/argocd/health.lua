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
