export { BestScore, Sweep } from './sweep';
export type { SweepOptions } from './sweep';
