/** The stages in which a node is written and graded. Each includes the earlier ones. */

export const labStages = ['election', 'replication', 'persistence', 'kv'] as const;

export type LabStage = (typeof labStages)[number];
