/* Flag accessors, and the flag validation that several commands share. */
import { parseBool } from '../../../cluster/flags/index.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { formatKlogLine } from '../../../cluster/logging/klog.ts';
import { KubeadmError, type Context } from './command.ts';

/** Source: cmd/kubeadm/app/apis/kubeadm/validation `isAllowedFlag` */
const ALLOWED_WITH_CONFIG = [
  ...['config', 'dry-run', 'ignore-preflight-errors', 'kubeconfig', 'kubeconfig-dir'],
  ...['node-name', 'print-join-command', 'upload-certs', 'v'],
];

const UNSIMULATED = ['dry-run', 'feature-gates', 'kubeconfig-dir', 'patches', 'rootfs'];

/** The flag's last value, or undefined if the flag is missing or empty. */
export function givenFlag({ flags }: Context, name: string): string | undefined {
  return flags.all.get(name)?.at(-1) || undefined;
}

export function isFlagSet({ flags }: Context, name: string): boolean {
  return parseBool(flags.values.get(name) ?? '') === true;
}

/**
 * Collects the values of a flag that can be repeated or comma-separated. Returns undefined if the
 * flag wasn't given.
 */
export function listFlag({ flags }: Context, name: string): string[] | undefined {
  return flags.all.get(name)?.flatMap((value) => value.split(',').filter(Boolean));
}

export function checkMixedFlags(context: Context): KubeadmError | undefined {
  if (givenFlag(context, 'config') === undefined) return undefined;
  const mixed = [...context.flags.changed]
    .filter((name) => !ALLOWED_WITH_CONFIG.includes(name) && !name.startsWith('skip-'))
    .sort();
  if (mixed.length === 0) return undefined;
  return new KubeadmError(`can not mix '--config' with arguments [${mixed.join(' ')}]`);
}

/**
 * Rejects flags that the lab doesn't simulate. Ignoring them would make the command do something
 * other than what the user asked for.
 */
export function checkSimulatedFlags(context: Context): KubeadmError | undefined {
  const name = UNSIMULATED.find((one) => (givenFlag(context, one) ?? 'false') !== 'false');
  return name === undefined ? undefined : notSimulated(`--${name}`);
}

/** These only add log lines, so the command can go on without them. */
export function* warnOfLogFlags(context: Context): Task<void> {
  for (const name of ['v', 'vmodule']) {
    if ((givenFlag(context, name) ?? '0') === '0') continue;
    const message = `${notSimulated(`--${name}`).message}, so it has no effect`;
    yield* context.process.warn(formatKlogLine(context.process, 'W', 'lab', message));
  }
}

export function notSimulated(what: string): KubeadmError {
  return new KubeadmError(`${what} is not simulated in this lab`);
}
