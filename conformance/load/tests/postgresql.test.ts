import { loadedPostgres } from '../systems/postgresql';
import { testSizes } from '../test-sizes';

testSizes('postgresql', loadedPostgres);
