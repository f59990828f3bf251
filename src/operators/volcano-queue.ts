/** The scheduler name for pods that Volcano places. */
export const VOLCANO_SCHEDULER = 'volcano';
