import { Defect } from '../../harness/guarantees/defect';
// Intentional defects for the negative controls. Each removes one precaution from the manifests.

function replaced(text: string, replacement: string): Defect {
  return (objects) => {
    const json = JSON.stringify(objects);
    if (!json.includes(text)) {
      throw new Error(`the manifests don't contain ${text}`);
    }
    return JSON.parse(json.replaceAll(text, replacement));
  };
}

/** Evicted executors exit at once, which is Spark's default. */
export const noDecommissioning = replaced('spark.decommission.enabled=true', 'spark.decommission.enabled=false');

/** A driver only lists the executors of earlier drivers, and does not delete them. */
export const noCleanup = replaced('--method=DELETE', '--method=GET');

export const readsSecrets = replaced('"resources":["pods"]', '"resources":["pods","secrets"]');
