import { CLOUDNATIVE_PG_ACCIDENTS } from '../../../systems/postgresql/cloudnative-pg/accidents';
import { testAccidents } from '../experiment';

testAccidents(CLOUDNATIVE_PG_ACCIDENTS);
