import { POSTGRESQL_ACCIDENTS } from '../../../systems/postgresql/accidents';
import { testAccidents } from '../experiment';

testAccidents(POSTGRESQL_ACCIDENTS);
