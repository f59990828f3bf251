import { describeProblem, findMistake, raise, warn } from '../../core/guarantees/message';
import { SitePlan } from '../../core/plan';
import { InheritedProps, withPlatformDefaults } from '../../core/platform/defaults';

/**
 * Returns the props with those defaults of the platform that an installation supports. Charts have no values for some
 * of them, which must not prevent their use for all other pods. `render` throws for unsupported props.
 */
export function withSupportedDefaults<Props extends InheritedProps>(
  path: string,
  site: SitePlan,
  props: Props,
  render: (props: Props) => unknown,
): Props {
  const { pods = {}, imageRegistry } = site;
  const candidates: [string, InheritedProps][] = Object.entries(pods).map(([name, value]) => [
    `pods.${name}`,
    { pods: { [name]: value } },
  ]);
  if (imageRegistry !== undefined) candidates.push(['imageRegistry', { imageRegistry }]);
  if (candidates.length > 0) render(props); // throws if the construct's own props are unsupported
  let supported = props;
  for (const [what, defaults] of candidates) {
    const next = withPlatformDefaults(
      path,
      { ...site, pods: undefined, imageRegistry: undefined, ...defaults },
      supported,
    );
    try {
      render(next);
      supported = next;
    } catch (error) {
      const parts = findMistake(error)?.parts ?? raise(error);
      const reason = `${parts.what}: ${describeProblem(parts)}`;
      const change = 'set it in another way, or give this operator a platform without it';
      warn('operator/default-not-applied', {
        path,
        what: `${what} of the platform`,
        problem: `it is not applied to this operator (${reason})`,
        change,
      });
    }
  }
  return supported;
}
