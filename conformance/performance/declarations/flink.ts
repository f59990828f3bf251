// The measured cluster has the library's defaults, apart from its small size.
import { FlinkDeclaration } from '../../systems/flink/declaration';
import { PAIR } from '../../systems/flink/worlds';

export const FLINK: FlinkDeclaration = { ...PAIR, namespace: 'performance-flink' };
