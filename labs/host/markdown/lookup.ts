/* `lab lookup NAME`, which prints a placeholder's value. Filled-in commands call it. */
import { MILLISECOND, SECOND, sleep, type Program } from '../../cluster/kernel/index.ts';
import type { Lookup } from '../../markdown/markdown-lab.ts';
import { suggest } from '../../shell/near-miss.ts';
import { isPlain } from '../../markdown/settings/values.ts';
import type { Cluster } from '../../topology/cluster.ts';
import { LOOKUP_FAILED } from './failures.ts';
import { killTree } from '../steps/shell-check.ts';

const TIMEOUT_SECONDS = 30;
const POLL_US = 10 * MILLISECOND;
/** A hidden shell has one stream, so this tells the value from the warnings before it. */
const BEFORE_VALUE = '\u001f';

/** The lookup runs on the workstation, so that it also works where a host has no kubeconfig. */
export function lookupCommand(cluster: Cluster, lookups: readonly Lookup[]): Program {
  return function* (process, [, , name = '']) {
    const lookup = lookups.find((one) => one.name === name);
    if (lookup === undefined) {
      const names = lookups.map((one) => one.name);
      yield* process.warn(
        `${LOOKUP_FAILED}There is no value named "${name}". ${suggest(name, names)}\n`,
      );
      return 2;
    }
    const workstation = cluster.machine('workstation');
    const script = `value=$(${lookup.command}\n) || exit\nprintf '\\037%s' "$value"`;
    const { output, process: shell } = cluster.startHidden(workstation, script);
    const isRunning = (): boolean => shell !== undefined && shell.state !== 'exited';
    // This also ends a lookup whose caller was interrupted.
    cluster.kernel.after(TIMEOUT_SECONDS * SECOND, () => {
      if (isRunning()) killTree(workstation, shell!);
    });
    while (isRunning()) yield* sleep(POLL_US);

    const [errors = '', printed] = output.text.split(BEFORE_VALUE);
    const value = printed?.trim();
    const problem = findProblem(value);
    if (problem === undefined) {
      yield* process.print(`${value}\n`);
      return 0;
    }
    yield* process.warn(
      `${errors}${LOOKUP_FAILED}The lookup of \`${lookup.placeholder}\` ${problem}\n`,
    );
    return 1;
  };
}

function findProblem(value: string | undefined): string | undefined {
  if (value === undefined) return `failed, or took over ${TIMEOUT_SECONDS} seconds.`;
  if (value === '') return 'printed nothing.';
  const count = value.split(/\s+/).length;
  if (count > 1) return `printed ${count} words instead of one.`;
  // Such a value is safe in any quoting, and in a second shell.
  return isPlain(value) ? undefined : 'printed special characters, which a value can’t have.';
}
