/** The label with the name of the Kafka resource to which an object belongs. */
export const STRIMZI_CLUSTER_LABEL = 'strimzi.io/cluster';

/** The annotation of the StrimziPodSets with a hash of the node pools. */
export const POOLS_ANNOTATION = 'cdk8s-data/pools';

/** The script that runs Kafka's tools in a member. */
export const MEMBER_FUNCTIONS = 'strimzi-member.sh';
