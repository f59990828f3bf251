// The measured cluster has the library's defaults, apart from its small size.
import { KafkaDeclaration } from '../../systems/kafka/declaration';
import { THREE } from '../../systems/kafka/worlds';

export const KAFKA: KafkaDeclaration = { ...THREE, namespace: 'performance-kafka' };
