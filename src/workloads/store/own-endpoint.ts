import { ApiObject } from 'cdk8s';
import { StoreGrantOptions } from './store-grant-options';
import { podTemplatesIn } from '../../core/manifests/pod-specs';
import { ObjectStoreRequest } from '../../core/plan';
import { Grantee, GranteeContainer } from '../grantees/grantee';
import { CallSite } from '../grantees/grantees';
import { refuseUnlessGrantAccepts } from '../grantees/store-risks';

/** A proxy in the same pod. */
const LOCAL_ENDPOINT = /^https?:\/\/(localhost|127\.[\d.]+)(:|\/|$)/;

/** Refuses a container whose own variable, which the grant keeps, names another endpoint than the store's. */
export function checkOwnEndpoint(
  call: CallSite,
  { object }: Grantee,
  container: GranteeContainer,
  { endpoint }: ObjectStoreRequest,
  { endpointOnlyForS3, acceptedRisks = [] }: StoreGrantOptions,
): void {
  // The SDKs prefer the variable for S3.
  const name = ['AWS_ENDPOINT_URL_S3', ...(endpointOnlyForS3 ? [] : ['AWS_ENDPOINT_URL'])].find((one) =>
    container.hasVariable(one),
  );
  if (endpoint === undefined || name === undefined) return;
  const own = object
    ? readVariable(object, container.name, name)
    : container.componentPlan?.().pod?.environment?.[name];
  if (own === undefined || own.includes('$(') || LOCAL_ENDPOINT.test(own)) return;
  if (own.replace(/\/$/, '') === endpoint.replace(/\/$/, '')) return;
  refuseUnlessGrantAccepts(acceptedRisks, `variable ${name}`, {
    ...call,
    problem: `its container ${container.name} has its own ${name}, which sends the store's data to ${own}`,
    change: 'remove that variable',
  });
}

function readVariable(object: ApiObject, containerName: string, name: string): string | undefined {
  return podTemplatesIn(object.toJson())
    .flatMap(({ pod: { spec } }) => [...(spec.initContainers ?? []), ...spec.containers])
    .find((container) => container.name === containerName)
    ?.env?.find((variable) => variable.name === name)?.value;
}
