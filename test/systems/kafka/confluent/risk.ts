import { Risk, Rule } from '../../../../src';

export const PVC_RISK = Risk.accept(Rule.DATA_INTEGRITY, 'the volumes are retained').limitedTo('storage: retain');

/** Adds the risk that a cluster on Confluent's operator needs. The props of other clusters are not changed. */
export function withPvcRisk<Props extends object>(props: Props): Props {
  const { operator, acceptedRisks = [] } = props as { operator?: { operatorName: string }; acceptedRisks?: Risk[] };
  return operator?.operatorName === 'confluent' ? { ...props, acceptedRisks: [...acceptedRisks, PVC_RISK] } : props;
}
