import { formatDuration } from '../../logging/zap.ts';
import type { Task } from '../../kernel/index.ts';
import { connectRuntime, type KubeletContext } from '../kubelet-context.ts';
import type { Container } from '../runtime/index.ts';
import type { ProbeError, ProbeOutcome } from './probe.ts';

/** In characters. Source: pkg/probe/exec/exec.go `maxReadLength` */
const OUTPUT_MAX = 10_240;

/** Succeeds if the command exits with 0. Source: pkg/probe/exec/exec.go */
export function* probeExec(
  context: KubeletContext,
  container: Container,
  command: readonly string[],
  timeoutUs: number,
): Task<ProbeOutcome | ProbeError> {
  const runtime = connectRuntime(context);
  if (typeof runtime === 'string') return { error: runtime };
  const result = yield* runtime.execSync(container, command, timeoutUs);
  if (typeof result === 'string') return { error: result };
  if (result === undefined) {
    const what = `command "${command.join(' ')}" timed out`;
    return {
      isSuccess: false,
      output: `${what}: command timed out after ${formatDuration(timeoutUs)}`,
    };
  }
  return { isSuccess: result.code === 0, output: result.output.slice(0, OUTPUT_MAX) };
}
