import { flag, type Flag, type ParsedFlags } from '../../../cluster/flags/index.ts';
import type { Process, Task } from '../../../cluster/kernel/index.ts';
import type { Machine } from '../../../cluster/machine/index.ts';

/** Why a command failed. kubeadm prints it after `error: `. */
export class KubeadmError {
  readonly message: string;
  readonly code: number;

  constructor(message: string, code = 1) {
    this.message = message;
    this.code = code;
  }

  /** Returns a new error with `context` as a prefix, like Go's `errors.Wrap`. */
  wrap(context: string): KubeadmError {
    return new KubeadmError(`${context}: ${this.message}`, this.code);
  }
}

export interface Context {
  readonly process: Process;
  readonly machine: Machine;
  readonly flags: ParsedFlags;
}

export interface Command {
  readonly name: string;
  readonly alias?: string;
  /** The one-line summary shown in the parent command's help. */
  readonly short: string;
  /** The description at the top of the command's own help. Defaults to `short`. */
  readonly long?: string;
  /** The usage line in the help, such as `create [token]`. */
  readonly usage?: string;
  readonly flags?: readonly Flag[];
  /** Flags that subcommands inherit. */
  readonly persistentFlags?: readonly Flag[];
  readonly takesArguments?: true;
  readonly commands?: readonly Command[];
  /** Omitted for a command that only groups subcommands. */
  readonly run?: (context: Context) => Task<KubeadmError | undefined>;
}

export const globalFlags: readonly Flag[] = [
  flag(
    'rootfs',
    'string',
    '',
    "The path to the 'real' host root filesystem. This will cause kubeadm to chroot into the " +
      'provided path.',
  ),
  { ...flag('v', 'int32', '0', 'number for the log level verbosity', 'v'), typeName: 'Level' },
  {
    ...flag(
      'vmodule',
      'string',
      '',
      'comma-separated list of pattern=N settings for file-filtered logging',
    ),
    typeName: 'moduleSpec',
  },
];
