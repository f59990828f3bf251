import { ADDED } from './added';
import { APPLY_SIZE } from './apply-size';
import { BACKUP_SCHEDULE } from './backup-schedule';
import { BUDGET } from './budget';
import { BUDGET_REMOVED } from './budget-removed';
import { CHART_CRDS } from './chart-crds';
import { CHART_STORAGE } from './chart-storage';
import { CLAIM } from './claim';
import { CLAIM_REFERENCE } from './claim-reference';
import { CLAIM_TEMPLATES } from './claim-templates';
import { CLUSTER_ID } from './cluster-id';
import { CONFIGURATION } from './configuration';
import { CONTENTS } from './contents';
import { DATA_FOLDER } from './data-folder';
import { DATA_SIZE } from './data-size';
import { DECOMMISSIONED } from './decommissioned';
import { DELIVERY } from './delivery';
import { DEPENDENCY } from './dependency';
import { DRAINING } from './draining';
import { DRILL } from './drill';
import { DUPLICATE } from './duplicate';
import { DURABILITY } from './durability';
import { ENDPOINT } from './endpoint';
import { EPHEMERAL_DATA } from './ephemeral-data';
import { EXISTING } from './existing';
import { EXPIRY } from './expiry';
import { FIELD } from './field';
import { FIELD_TYPE } from './field-type';
import { FIRST_START } from './first-start';
import { FIXED_ON_DISK } from './fixed-on-disk';
import { FOUNDED_AGAIN } from './founded-again';
import { HELD } from './held';
import { IGNORED } from './ignored';
import { IMAGE_FAMILY } from './image-family';
import { IMMUTABLE_DATA } from './immutable-data';
import { IMMUTABLE_FIELD } from './immutable-field';
import { JOB } from './job';
import { KEPT } from './kept';
import { KEY } from './key';
import { MOVED } from './moved';
import { MOVED_GRANT } from './moved-grant';
import { ON_DELETE } from './on-delete';
import { OWNER } from './owner';
import { POD_TEMPLATE } from './pod-template';
import { PROMOTION } from './promotion';
import { RELEASE } from './release';
import { REMOVED } from './removed';
import { REMOVED_CLAIMS } from './removed-claims';
import { REMOVED_IN_USE } from './removed-in-use';
import { REMOVED_STATE } from './removed-state';
import { REPLACED } from './replaced';
import { REPLACED_STATE } from './replaced-state';
import { REPLICAS } from './replicas';
import { RESOURCE_SCHEMA } from './resource-schema';
import { RESOURCE_VERSIONS } from './resource-versions';
import { RESTARTED } from './restarted';
import { RETENTION } from './retention';
import { ROLLED_CONFIGURATION } from './rolled-configuration';
import { ChangeRule } from './rule-definition';
import { RUN } from './run';
import { SCALE_IN } from './scale-in';
import { SCALE_IN_UNKNOWN } from './scale-in-unknown';
import { SCALE_OUT } from './scale-out';
import { SELECTOR_KEPT } from './selector';
import { SERVICE_ADDRESS } from './service-address';
import { SETTING } from './setting';
import { SHARED_ARCHIVE } from './shared-archive';
import { SHARED_CLAIM } from './shared-claim';
import { SKIPPED_FILE } from './skipped-file';
import { START } from './start';
import { STATE_VERSION } from './state-version';
import { STATELESS } from './stateless';
import { STORAGE_VERSION } from './storage-version';
import { STORED_VERSION } from './stored-version';
import { STREAM_STATE } from './stream-state';
import { SURVIVAL } from './survival';
import { SUSPENDED } from './suspended';
import { TASK } from './task';
import { UNKNOWN_DATA } from './unknown-data';
import { UNKNOWN_KIND } from './unknown-kind';
import { UNPREPARED } from './unprepared';
import { VERSION } from './version';
import { VERSION_STEP } from './version-step';
import { VOTERS } from './voters';

/**
 * All rules in order. Each rule judges the differences that it recognizes, and the next rule gets the remaining ones.
 * So specific rules come before general rules, and the last rule judges everything that is left.
 */
export const CHANGE_RULES: ChangeRule[] = [
  SKIPPED_FILE,
  // a changed task has another name, and is a new object for Kubernetes
  TASK,
  // the API server refuses the whole object, so its other changes have no effect
  FIELD_TYPE,
  DATA_SIZE,
  // the tools that apply the manifests
  DUPLICATE,
  OWNER,
  RELEASE,
  CHART_CRDS,
  CHART_STORAGE,
  KEPT,
  DELIVERY,
  REPLACED,
  REPLACED_STATE,
  REMOVED_STATE,
  STREAM_STATE,
  FOUNDED_AGAIN,
  REMOVED_CLAIMS,
  RETENTION,
  EXPIRY,
  DURABILITY,
  VOTERS,
  SCALE_IN,
  CLAIM_TEMPLATES,
  SELECTOR_KEPT,
  JOB,
  RUN,
  IMMUTABLE_DATA,
  SERVICE_ADDRESS,
  CLAIM,
  IMMUTABLE_FIELD,
  STORED_VERSION,
  SCALE_IN_UNKNOWN,
  BUDGET,
  BACKUP_SCHEDULE,
  PROMOTION,
  IGNORED,
  REMOVED_IN_USE,
  UNPREPARED,
  ENDPOINT,
  EXISTING,
  CLUSTER_ID,
  FIXED_ON_DISK,
  START,
  IMAGE_FAMILY,
  VERSION_STEP,
  DECOMMISSIONED,
  STORAGE_VERSION,
  RESOURCE_VERSIONS,
  RESOURCE_SCHEMA,
  CLAIM_REFERENCE,
  DATA_FOLDER,
  EPHEMERAL_DATA,
  SHARED_CLAIM,
  SHARED_ARCHIVE,
  KEY,
  APPLY_SIZE,
  HELD,
  SUSPENDED,
  SCALE_OUT,
  MOVED,
  DRAINING,
  VERSION,
  STATE_VERSION,
  FIRST_START,
  BUDGET_REMOVED,
  // what data depends on needs evidence, before the general rules let it pass
  DEPENDENCY,
  CONTENTS,
  UNKNOWN_DATA,
  SETTING,
  SURVIVAL,
  DRILL,
  MOVED_GRANT,
  POD_TEMPLATE,
  RESTARTED,
  ROLLED_CONFIGURATION,
  ON_DELETE,
  CONFIGURATION,
  REPLICAS,
  STATELESS,
  UNKNOWN_KIND,
  REMOVED,
  ADDED,
  FIELD,
];

/** The rules for the Job or ConfigMap of a changed task. It is a new object, so only its size can prevent the apply. */
export const TASK_RULES: ChangeRule[] = [SKIPPED_FILE, DATA_SIZE, APPLY_SIZE, KEY, TASK];
