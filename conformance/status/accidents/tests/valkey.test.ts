import { VALKEY_ACCIDENTS } from '../../../systems/valkey/accidents';
import { testAccidents } from '../experiment';

testAccidents(VALKEY_ACCIDENTS);
