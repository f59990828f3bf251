import { PodOptions } from '../../core/plan';
import { variableNames } from '../../core/props/pod';

/** Variables of the library that the job also works without, so the user may set them. */
const OVERRIDABLE_VARIABLES = [
  'AWS_DEFAULT_REGION',
  'HOME',
  'NODE_RANK',
  'PET_RDZV_CONF',
  'PYTHONUNBUFFERED',
  'TORCH_ELASTIC_SHUTDOWN_TIMEOUT',
  'USER',
  'XDG_CACHE_HOME',
];

/** Returns the variables without the defaults that the user overrides. */
export function withoutOverriddenDefaults(
  pods: PodOptions | undefined,
  variables: Record<string, string>,
): Record<string, string> {
  const overriddenNames = variableNames(pods);
  return Object.fromEntries(
    Object.entries(variables).filter(
      ([name]) => !(OVERRIDABLE_VARIABLES.includes(name) && overriddenNames.includes(name)),
    ),
  );
}
