import { COST_OPTIONS } from './shared-options';
import { CostSection } from '../model/cost-section';

/** The costs on the page of `survives`. Their code is loaded only for a page. */
export const COST_SECTION: CostSection = {
  options: COST_OPTIONS,
  render(...args) {
    // eslint-disable-next-line @typescript-eslint/no-require-imports -- loaded only when the section is shown
    const { renderCostSection }: typeof import('./output/bars') = require('./output/bars');
    return renderCostSection(...args);
  },
};
