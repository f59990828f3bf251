// The CRDs of the operators that have a decision for each field.
import { readdirSync } from 'fs';
import { join } from 'path';
import { barmanPluginDefinitions, cloudNativePgDefinitions } from './definitions/cloudnative-pg';
import { strimziDefinitions } from './definitions/strimzi';

/** Returns their files. */
export async function decidedDefinitions(): Promise<string[]> {
  const folders = [await cloudNativePgDefinitions(), await barmanPluginDefinitions(), await strimziDefinitions()];
  return folders.flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
}
