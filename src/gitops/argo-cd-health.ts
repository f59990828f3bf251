import { KnownHealth } from './known-health';
import { ResourceHealth } from './resource-health';
import { StatusCheck } from './status-check';

/**
 * From https://argo-cd.readthedocs.io/en/stable/operator-manual/health/#argocd-app. Argo CD removed this check in 1.8.
 */
const APPLICATION_HEALTH_LUA = `local hs = { status = "Progressing", message = "" }
if obj.status ~= nil and obj.status.health ~= nil and obj.status.health.status ~= nil then
  hs.status = obj.status.health.status
  hs.message = obj.status.health.message or ""
end
return hs
`;

const PREAMBLE_LUA = `local hs = { status = "Progressing", message = "" }
local status = obj.status or {}
`;

const STALE_STATUS_LUA = `if type(status.observedGeneration) == "number" and status.observedGeneration ~= obj.metadata.generation then
  return hs
end
`;

const CONDITION_LUA = `local function condition(kind, value, except)
  for _, c in ipairs(status.conditions or {}) do
    if c.type == kind and c.status == value and (except == nil or c.reason ~= except) then
      hs.message = c.message or ""
      return true
    end
  end
  return false
end
`;

const CONDITION_REASON_LUA = `local function conditionBecause(kind, value, reason)
  for _, c in ipairs(status.conditions or {}) do
    if c.type == kind and c.status == value and c.reason == reason then
      hs.message = c.message or ""
      return true
    end
  end
  return false
end
`;

const FIELD_LUA = `local function field(path, values)
  local found = status
  for _, key in ipairs(path) do
    if type(found) ~= "table" then
      return false
    end
    found = found[key]
  end
  for _, value in ipairs(values) do
    if tostring(found) == value then
      return true
    end
  end
  return false
end
`;

/** Returns the entries of `argocd-cm`: health checks for Applications, and for each kind without a check in Argo CD. */
export function argoCdHealthChecks(health: ResourceHealth[]): Record<string, string> {
  const missingInArgoCd = health.filter((kind) => !(kind as Partial<KnownHealth>).inArgoCd);
  const checks = missingInArgoCd.map((kind) => [
    `resource.customizations.health.${kind.group}_${kind.kind}`,
    healthScript(kind),
  ]);
  return Object.fromEntries([
    ['resource.customizations.health.argoproj.io_Application', APPLICATION_HEALTH_LUA],
    ...checks,
  ]);
}

/** Returns a Lua script. Argo CD only provides the basic Lua library. */
function healthScript({ ready, failed = [] }: ResourceHealth): string {
  const checks = [...ready, ...failed];
  const readyExpression = joinLua(ready, 'and');
  return [
    PREAMBLE_LUA,
    STALE_STATUS_LUA,
    ...(checks.some(({ _lua }) => _lua.includes('condition(')) ? [CONDITION_LUA] : []),
    ...(checks.some(({ _lua }) => _lua.includes('conditionBecause(')) ? [CONDITION_REASON_LUA] : []),
    ...(checks.some(({ _lua }) => _lua.includes('field(')) ? [FIELD_LUA] : []),
    failed.length === 0
      ? `if ${readyExpression} then\n  hs.status = "Healthy"\nend\n`
      : `if ${joinLua(failed, 'or')} then\n  hs.status = "Degraded"\nelseif ${readyExpression} then\n  hs.status = "Healthy"\nend\n`,
    'return hs\n',
  ].join('');
}

function joinLua(checks: StatusCheck[], operator: 'and' | 'or'): string {
  return checks.map(({ _lua }) => _lua).join(` ${operator} `);
}
