/**
 * The stages in the order in which they are applied. Charts only depend on earlier stages.
 * Charts in `definitions` are never pruned.
 */
export const STAGES = ['definitions', 'operators', 'workloads'] as const;

export type Stage = (typeof STAGES)[number];
