import { initContainerResources } from './prepare-container';
import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { caFile } from '../../../core/store/encryption';
import { containerSecurity } from '../pods/pod-security';
import { escapeDollars } from '../pods/variable-expansion';
import { plainScriptText } from '../script-text';
import { memoryVolume, secretMount, secretVolume } from '../volumes/volumes';

/*
 * Java reads no CAs in PEM format, so an init container writes a trust store with them: scripts/java-trust.sh.
 */

const JAVA_TRUST = 'java-trust';
const FOLDER = '/etc/java-trust';
const TRUST_STORE = `${FOLDER}/cacerts`;
/** For keytool, a Java process with a heap of 32 MiB. */
const MEMORY_BYTES = 192 * MIB;

/** The additions to a pod. */
interface JavaTrust {
  readonly volumes: k8s.Volume[];
  readonly mounts: k8s.VolumeMount[];
  readonly initContainers: k8s.Container[];
}

/**
 * Returns the variable that selects the trust store. It is not JAVA_TOOL_OPTIONS, which images and users set for their
 * agents.
 */
export function javaTrustVariables({ javaAuthorities = [] }: ComponentPlan): Record<string, string> {
  return javaAuthorities.length === 0 ? {} : { JDK_JAVA_OPTIONS: `-Djavax.net.ssl.trustStore=${TRUST_STORE}` };
}

/** Renders the init container, its volumes, and the mount of the main container. */
export function javaTrust({ javaAuthorities = [], image, resources }: ComponentPlan): JavaTrust {
  if (javaAuthorities.length === 0) return { volumes: [], mounts: [], initContainers: [] };
  const mount: k8s.VolumeMount = { name: JAVA_TRUST, mountPath: FOLDER };
  const container: k8s.Container = {
    name: JAVA_TRUST,
    image,
    command: [
      'bash',
      '-c',
      plainScriptText('java-trust.sh'),
      JAVA_TRUST,
      TRUST_STORE,
      ...javaAuthorities.map(caFile),
    ].map(escapeDollars),
    resources: initContainerResources(resources, MEMORY_BYTES, 1000),
    securityContext: containerSecurity(),
    volumeMounts: [mount, ...javaAuthorities.map(secretMount)],
  };
  const volumes = [memoryVolume(JAVA_TRUST), ...javaAuthorities.map(secretVolume)];
  return { volumes, mounts: [{ ...mount, readOnly: true }], initContainers: [container] };
}
