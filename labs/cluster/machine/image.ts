import type { Environment, Signal } from '../kernel/index.ts';
import type { ProgramTable } from './find-program.ts';

/** The image of every pod's sandbox. */
export const SANDBOX_IMAGE = 'registry.k8s.io/pause:3.10.2';

/**
 * A container image. It has no layers, and contains only the few files a user might inspect.
 *
 * Source: OCI image-spec config.md
 */
export interface Image {
  readonly programs: ProgramTable;
  readonly files: Readonly<Record<string, string>>;
  /** `entrypoint` is the default for a container's `command`, and `command` for its `args`. */
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  /** A server's own version, such as `1.29.6`, whichever tag points to it. */
  readonly version?: string;
  /** The compressed download size, in bytes. */
  readonly size: number;
  readonly environment?: Environment;
  readonly workingDir?: string;
  /**
   * The image's `USER`, if it's a name. It decides `runAsNonRoot` and HOME, but processes run as
   * root.
   */
  readonly userName?: string;
  /** Defaults to SIGTERM. */
  readonly stopSignal?: Signal;
}
