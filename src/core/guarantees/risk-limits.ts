import { RuleViolation } from './rules/rule-definition';
import { AcceptedRisk } from '../plan';

/** Whether a risk accepts a finding of its rule. A finding about a setting needs a risk that is limited to it. */
export function riskCoversFinding({ settings }: AcceptedRisk, finding: RuleViolation): boolean {
  return finding.setting === undefined || (settings ?? []).some((limit) => isAboutSetting(finding, limit));
}

/** Whether a finding is about a setting, or about a field below it. */
export function isAboutSetting({ setting }: Pick<RuleViolation, 'setting'>, limit: string): boolean {
  return setting === limit || ['.', '[', ':'].some((separator) => setting?.startsWith(limit + separator));
}

/** Returns how a program limits a risk: `.limitedTo("config['fsync']")`. */
export function formatLimitedToCall(settings: string[]): string {
  return `.limitedTo(${settings.map((setting) => JSON.stringify(setting)).join(', ')})`;
}
