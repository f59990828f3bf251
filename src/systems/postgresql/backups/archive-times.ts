/** An allowance for the upload of one file of the write-ahead log, which has 16 MiB. */
export const UPLOAD_SECONDS = 30;
export const MIN_ARCHIVE_TIMEOUT_SECONDS = 30;

/** The smallest `recoveryPoint` (RPO) that a WAL archive provides. */
export const MIN_ARCHIVE_RPO_SECONDS = MIN_ARCHIVE_TIMEOUT_SECONDS + UPLOAD_SECONDS;
