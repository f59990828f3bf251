import { IConstruct } from 'constructs';
import { Platform } from './platform';
import { trackWarnings } from '../guarantees/warning-log';
import { SitePlan } from '../plan';

/** Returns the site of a construct's prop `platform`, or else that of its scope. */
export function resolveSite(construct: IConstruct, declared?: Platform): SitePlan {
  trackWarnings(construct);
  const platform = declared ?? Platform.of(construct);
  return platform._toSite();
}
