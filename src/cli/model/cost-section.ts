import { Option } from '../command/arguments';
import { Html } from '../command/html';
import { Repository } from '../repository/model';

/**
 * The section that the command `cost` adds to the page. It is passed in, so that `survives` doesn't import that
 * command.
 */
export interface CostSection {
  readonly options: Record<string, Option>;
  render(repository: Repository, inputs: readonly string[], options: Partial<Record<string, string[]>>): Html | false;
}
