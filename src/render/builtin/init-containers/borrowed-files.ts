import { dirname } from 'path';
import { initContainerResources } from './prepare-container';
import type * as k8s from '../../../core/manifests/k8s';
import { BorrowedFilePlan, ResourcePlan } from '../../../core/plan';
import { containerSecurity } from '../pods/pod-security';
import { escapeDollars } from '../pods/variable-expansion';
import { byteQuantity } from '../quantity';

/*
 * Files from other images. They are not stored in the in-memory folder, because runtime agents have tens of megabytes,
 * which would count against the memory limit of the container.
 */

/** Larger than any agent, and small for a node. */
const DEFAULT_SIZE_LIMIT_BYTES = 64 * 1024 * 1024;

export function borrowedVolume({ name, bytes: maxBytes = DEFAULT_SIZE_LIMIT_BYTES }: BorrowedFilePlan): k8s.Volume {
  return { name, emptyDir: { sizeLimit: byteQuantity(maxBytes) } };
}

export function borrowedMount({ name, path }: BorrowedFilePlan): k8s.VolumeMount {
  return { name, mountPath: dirname(path), readOnly: true };
}

/**
 * Copies the file with an init container of that image. After a node restart the container runs again and finds a copy
 * that may be write-protected, hence `-f`.
 */
export function copyFileContainer(
  mainResources: ResourcePlan,
  { name, image, source, path }: BorrowedFilePlan,
): k8s.Container {
  return {
    name,
    image,
    command: ['cp', '-f', source, path].map(escapeDollars),
    resources: initContainerResources(mainResources),
    securityContext: containerSecurity(),
    volumeMounts: [{ name, mountPath: dirname(path) }],
  };
}
