/*
 * Whether a file that was not read as manifests is about data.
 */

import { readFileSync } from 'fs';
import { basename, dirname, join } from 'path';
import { DataSign } from './sign';
import { suggestsData } from '../../../catalogue/data-names';
import { findEncryptionTool } from '../../../core/manifests/read/encoding';
import { tryStat } from '../../../core/manifests/read/folder';

/** The settings of development tools, from which no tool generates manifests. */
const TOOL_SETTINGS =
  /^(package(-lock)?\.json|pnpm-lock\.yaml|tsconfig(\..+)?\.json|\.?renovate(rc)?\.json|requirements\.yml|mkdocs\.ya?ml|Taskfile\.ya?ml|catalog-info\.ya?ml|\.(pre-commit-config|yamllint|markdownlint|prettierrc|lefthook|gitlab-ci)\.(ya?ml|json))$/;

/** An encrypted file can't be searched, so it counts as likely data unless its path suggests credentials. */
const SECRET_NAME = /secret|credential|password|token/i;

const STORAGE_KEYWORDS =
  /\b(persistence|storageClass(Name)?|volumeClaimTemplates?|existingClaim|PersistentVolumeClaim|StatefulSet)\b/;

/** The lines that name a chart, an image or a kind. */
const NAME_LINES = /^[ \t-]*(?:name|chart|image|repository|kind):[ \t]*(\S+)/gm;

/**
 * Returns the sign of a skipped file. A template can't be parsed, so its text is searched.
 *
 * @param name the path below the input, because the folders above it say nothing about the file
 * @param file the path from which it can be read; a file of an earlier commit has only its name
 */
export function fileDataSign(name: string, file: string): DataSign {
  if (TOOL_SETTINGS.test(basename(file))) return 'none';
  if (isEncrypted(file)) return SECRET_NAME.test(name) && !suggestsData(name) ? 'unknown' : 'likely';
  const files = basename(file) === 'Chart.yaml' ? [file, join(dirname(file), 'values.yaml')] : [file];
  const text = files.map(textWithoutComments).join('\n');
  if (isDashboard(file, text)) return 'none';
  const names = [name, ...[...text.matchAll(NAME_LINES)].map(([, value]) => value)];
  return STORAGE_KEYWORDS.test(text) || names.some(suggestsData) ? 'likely' : 'unknown';
}

function isEncrypted(file: string): boolean {
  return tryStat(file)?.isFile() === true && findEncryptionTool(readFileSync(file)) !== undefined;
}

function textWithoutComments(file: string): string {
  return tryStat(file)?.isFile() ? readFileSync(file, 'utf8').replace(/^[ \t]*#.*/gm, '') : '';
}

/** A dashboard of Grafana. */
function isDashboard(file: string, text: string): boolean {
  return file.endsWith('.json') && text.includes('"panels"') && text.includes('"schemaVersion"');
}
