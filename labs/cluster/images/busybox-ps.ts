import type { Program } from '../kernel/index.ts';
import { processName, processEnvironmentOf } from '../machine/index.ts';

/**
 * BusyBox's `ps`, which lists every visible process regardless of flags. In a pod, the list reveals
 * whether the container shares a PID namespace. With `-o`, the host's `ps` runs instead.
 *
 * @see busybox 1.37 procps/ps.c, built with `DESKTOP`
 */
export function makePs(hostPs: Program): Program {
  return function* (process, argv, env) {
    const words = argv.slice(1);
    if (words.some((word) => /^-[aAdefl]*o/.test(word))) {
      return yield* hostPs(process, ['ps', '-e', ...words], env);
    }
    const width = process.streams[1]?.terminal?.size.columns;
    const rows = [...processEnvironmentOf(process).processes].map(([pid, other]) => {
      const command = other.argv.join(' ') || `[${processName(other)}]`;
      return `${String(pid).padStart(5)} ${'root'.padEnd(8)}  0:00 ${command}`;
    });
    for (const row of ['PID   USER     TIME  COMMAND', ...rows]) {
      yield* process.print(`${row.slice(0, width && width - 1)}\n`);
    }
    return 0;
  };
}
