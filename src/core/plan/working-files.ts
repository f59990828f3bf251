/** A file of the user's program. */
export interface WorkingFilePlan {
  /** The path below the working directory, with slashes: `model/layers.py`. */
  readonly path: string;
  /** The full content. A text that begins with `#!` is executable. */
  readonly content: string;
  /** Whether the file is no text, and `content` is its Base64 encoding. */
  readonly binary?: boolean;
}

/** The files that an init container copies from an immutable ConfigMap into the working directory of each pod. */
export interface WorkingFilesPlan {
  /** The files, sorted by path. */
  readonly files: WorkingFilePlan[];
  /** The image of the init container. It needs `sh` and `install`. */
  readonly image: string;
  /**
   * Whether the pod template has the checksum of the files, so that its pods refuse other files. That suits only a
   * template that can't change. Another one would get the checksum of files that the ConfigMap has refused.
   */
  readonly pinned: boolean;
  /**
   * The name of the component to which the ConfigMap belongs, if several share it.
   * @default - this component
   */
  readonly owner?: string;
  /**
   * Whether the name of the ConfigMap ends with a hash of the files, so that other files replace the pods.
   * @default false - the name is that of the run, and other files need another run
   */
  readonly hashed?: boolean;
  /** Whether the working directory is read-only. */
  readonly readOnly?: boolean;
}
