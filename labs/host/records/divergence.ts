import type { TopologySpec } from '../../topology/spec.ts';
import type { CommandResult, Divergence, Input, RecordedInput } from '../protocol/protocol.ts';

/** How many words of a command line identify it. */
const KEY_WORDS = 4;

export function resultsOf(inputs: readonly RecordedInput[]): CommandResult[] {
  return inputs.flatMap(({ results = [] }) => results);
}

/**
 * Finds the first saved command that ended differently in a replay, or didn't end. Commands are
 * matched by host and text, because two terminals may finish in either order.
 */
export function findDivergence(
  saved: readonly CommandResult[],
  replayed: readonly CommandResult[],
): Divergence | undefined {
  const codes = new Map<string, number[]>();
  for (const result of replayed) {
    const key = keyOf(result);
    if (!codes.has(key)) codes.set(key, []);
    codes.get(key)!.push(result.code);
  }
  for (const result of saved) {
    const code = codes.get(keyOf(result))?.shift();
    if (code !== result.code) return { saved: result, ...(code !== undefined && { code }) };
  }
  return undefined;
}

/**
 * Returns the host or zone that an input names but the topology doesn't have. This happens if a
 * lab's author removed a host without adding a revision.
 */
export function findMissingTarget({ machines }: TopologySpec, input: Input): string | undefined {
  if (input.type === 'write-file') {
    return machines.some(({ name }) => name === input.machine) ? undefined : input.machine;
  }
  if (input.type !== 'fault') return undefined;
  const { fault } = input;
  if (fault.kind === 'jump-calendar') return undefined;
  if ('zone' in fault)
    return machines.some(({ zone }) => zone === fault.zone) ? undefined : fault.zone;
  const targets = 'machine' in fault ? [fault.machine] : [fault.from, fault.to];
  return targets.find((target) => !machines.some(({ name }) => name === target));
}

/**
 * The key that matches a saved command with its replay. It ignores generated values, which can
 * differ between runs, and the last word of a truncated line.
 */
function keyOf({ line, machine }: CommandResult): string {
  const words = line.replace(/[\w.-]*\d[\w.-]*/g, '#').split(' ');
  const whole = line.endsWith('…') ? words.slice(0, -1) : words;
  return `${machine} ${whole.slice(0, KEY_WORDS).join(' ')}`;
}
