import { refuse } from '../../../core/guarantees/message';
import {
  Audience,
  ComponentKind,
  ComponentPlan,
  GroupPlan,
  LossEffect,
  Takeover,
  UpdateStrategy,
} from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { enumMemberCode } from '../../../core/props/hint-code';
import { checkImage } from '../../../core/props/image';
import { imageName, IMAGES } from '../../../core/props/known-images';
import { checkWholeNumber } from '../../../core/props/values';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { memberPlacement } from '../../../workloads/cluster/members/placement';
import { POOLER, PORT } from '../identity';
import { PostgresPoolerOptions, PostgresPoolMode } from '../postgres-options';

/** The pods of PgBouncer. */
export function poolerComponent(request: PlanRequest, options: PostgresPoolerOptions): ComponentPlan {
  const { replicas = 2, mode = PostgresPoolMode.SESSION, config = {} } = options;
  const { path, guarantees, site, pods } = request;
  checkWholeNumber(path, 'pooler.replicas', replicas, 1, 2);
  for (const [name, value] of Object.entries(config)) {
    const what = `pooler.config['${name}']`;
    if (name === 'pool_mode') {
      refuse({
        path,
        what,
        problem: 'pooler.mode sets it',
        change: `write pooler: { mode: ${enumMemberCode('PostgresPoolMode', PostgresPoolMode, value, 'TRANSACTION')} }`,
      });
    }
  }
  return {
    name: POOLER,
    kind: ComponentKind.DEPLOYMENT,
    replicas,
    image: checkImage(path, 'pooler.image', options.image ?? imageName(IMAGES.pgbouncer, request.imageRegistry)),
    runAsUser: 998,
    resources: { cpuMillis: 100, memoryBytes: 256 * MIB },
    ports: [{ ...PORT, audience: Audience.CLIENTS }],
    settings: {
      max_client_conn: '1000',
      ...config,
      pool_mode: mode,
    },
    readinessProbe: { command: ['pg_isready'], periodSeconds: 10, timeoutSeconds: 5 },
    placement: memberPlacement(guarantees, site, replicas),
    update: { strategy: UpdateStrategy.ROLLING_UPDATE },
    pod: pods,
  };
}

/** Returns the pooler's pods as a group for the rules. Any one of them can serve a client. */
export function poolerGroup({ name, replicas }: ComponentPlan): GroupPlan {
  return {
    name,
    components: [name],
    copies: replicas,
    servesWith: 1,
    takeover: Takeover.NOT_NEEDED,
    lossOfOne: LossEffect.NOTHING,
    holdsState: false,
  };
}
