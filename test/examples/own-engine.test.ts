import { matchesSnapshot } from './snapshot';

matchesSnapshot('own-engine');
