// Updates the tables of docs/reference/operator-fields.md from the operators' `FREE_FIELDS`.
import { head, row } from './markdown';
import { FieldDecisions } from '../src/operators/custom-resources/field-decisions';
import { FREE_FIELDS as STRIMZI } from '../src/systems/kafka/strimzi/free-fields';
import { FREE_FIELDS as CLOUDNATIVE_PG } from '../src/systems/postgresql/cloudnative-pg/free-fields';

const OPERATORS = { CloudNativePG: CLOUDNATIVE_PG, Strimzi: STRIMZI };

function table({ free, adjustable, metadata, props = {}, risks = [] }: FieldDecisions): string {
  const rowOf = (decision: string, fields: readonly string[] = []) =>
    fields.length > 0 ? [row(decision, fields.map((field) => `\`${field.replace(/,/g, ', ')}\``).join('<br>'))] : [];
  return [
    ...head('Decision', 'Fields below `spec`'),
    ...rowOf('free', free),
    ...rowOf('adjustable', adjustable),
    ...rowOf('labels and annotations', metadata),
    ...Object.entries(props).flatMap(([prop, fields]) => rowOf(`follows from *${prop}*`, fields)),
    ...risks.flatMap(({ harm, fields }) => rowOf(`can ${harm}`, fields)),
  ].join('\n');
}

/** Returns the page with updated tables. */
export function operatorFieldsMarkdown(page: string): string {
  const sections = Object.entries(OPERATORS).flatMap(([operator, kinds]) =>
    Object.entries(kinds).map(([kind, decisions]) => `## ${operator}: ${kind}\n\n${table(decisions)}\n`),
  );
  return page.replace(/(?<=<!-- made -->\n)[^]*?(?=<!-- \/made -->)/, () => sections.join('\n'));
}
