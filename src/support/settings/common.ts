import { allOf, FITS_IN_MEMORY, isWithin, keepsRatio } from './comparisons';
import { needsReview, SettingRule } from './table';

/** Returns the rule for settings that reserve memory. */
export function memoryRule(names: string): SettingRule {
  const harm = needsReview("it is not below the container's memory limit, so the server may be killed");
  return { names, isHarmless: FITS_IN_MEMORY, harm };
}

/**
 * The settings of runtimes and images, for all systems. A system's own table is tried first.
 * Sources: https://docs.oracle.com/en/java/javase/21/docs/specs/man/java.html, https://pkg.go.dev/runtime
 */
export const COMMON_RULES: readonly SettingRule[] = [
  {
    names: 'Xms Xmx',
    isHarmless: allOf(FITS_IN_MEMORY, keepsRatio('Xms', 'Xmx')),
    harm: needsReview("the heap must be below the container's memory limit, and Xms must not exceed Xmx"),
  },
  { names: 'XX:*RAMPercentage', isHarmless: isWithin(1, 90) },
  memoryRule('max_heap_size heap_size GOMEMLIMIT'),
];

export const COMMON_HARMLESS = `
  TZ BITNAMI_DEBUG log_level loglevel *_log_level *_loglevel log_format log4j* OTEL_* MALLOC_* GOGC GOMAXPROCS
  Xlog* XX:UseG1GC XX:*GC*Threads XX:G1* XX:MaxGCPauseMillis XX:InitiatingHeapOccupancyPercent
  XX:AlwaysPreTouch XX:HeapDumpOnOutOfMemoryError XX:ExitOnOutOfMemoryError
  XX:ActiveProcessorCount XX:Print*`;
