import * as source from '../../../src';
import { defineExports } from '../../../src/core/prop-typos/exports';
import { Shapes } from '../../../src/core/prop-typos/shapes';

export const shapes = jest.requireActual<Shapes>('../../../lib/core/prop-typos/shapes.json');

/** The sources with the checks of the compiled package, as a program without type checks sees them. */
export const checked: Record<keyof typeof source, any> = {} as any;
const loaders = Object.entries(source).map(([name, value]) => [name, () => value]);
defineExports(checked, Object.fromEntries(loaders), () => shapes);
