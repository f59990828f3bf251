/*
 * Source: https://github.com/minio/minio/discussions/12114
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';

export const MINIO_STEPS: SystemSteps = {
  copyTool: 'mc mirror',
  procedures: [{ clause: moreOf('servers'), replacesBecause: "the servers of a pool can't be changed" }],
};
