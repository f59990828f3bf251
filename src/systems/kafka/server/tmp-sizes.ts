import { MIB } from '../../../core/props/bytes';

/*
 * Size limits of /tmp. Kafka writes no logs there (`LOG_DIR=/tmp` is only set because the launcher needs a writable
 * folder). Each JVM writes:
 * - native libraries of the codecs, 1.5 MB: zstd-jni 1.0 MB, snappy-java 0.3 MB, lz4-java 0.2 MB (Linux, amd64). A
 *   killed process leaves them behind, and /tmp outlives the container.
 * - `hsperfdata_<user>/<pid>`, 32 KiB: https://github.com/openjdk/jdk/blob/master/src/hotspot/share/runtime/globals.hpp
 *   (PerfDataMemorySize)
 */

/** For a member: space for more than 150 killed processes. */
export const MEMBER_TMP_BYTES = 256 * MIB;
/** For a Job, which runs several tools one after the other. */
export const TASK_TMP_BYTES = 64 * MIB;
