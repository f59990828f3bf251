import { loadedOperatedPostgres } from '../systems/cloudnative-pg';
import { testSizes } from '../test-sizes';

testSizes('cloudnative-pg', loadedOperatedPostgres);
