// The systems of the suite.
import { Target } from './target';

export const TARGETS: readonly Target[] = [];
