import { effect, signal, type ReadonlySignal } from '@preact/signals';
import type { LabState } from './lab-state.ts';
import type { Action } from './queue/action.ts';

/** Some commands, such as a watch, never end. */
const COMMAND_WAIT_MS = 1_000;
/** The terminal draws a command's output a few frames after it arrives. */
const DRAW_MS = 100;

const entersLine = (action: Action): boolean =>
  action.kind === 'command' || (action.kind === 'keys' && action.text.includes('\r'));

/**
 * Whether a command that was entered during the first boot has yet to answer. The code that loads
 * after the boot waits for it, because they'd compete for the processor.
 */
export function followFirstAnswer(
  { isReady, onCommand }: Pick<LabState, 'isReady' | 'onCommand'>,
  early: ReadonlySignal<readonly Action[]>,
): ReadonlySignal<boolean> {
  const isPending = signal(false);
  const release = (): void => {
    onCommand.delete(handleCommand);
    isPending.value = false;
  };
  const handleCommand = (): void => void setTimeout(release, DRAW_MS);
  effect(function (this: { dispose(): void }) {
    if (early.value.some(entersLine)) isPending.value = true;
    if (!isReady.value) return;
    this.dispose();
    if (!isPending.peek()) return;
    onCommand.add(handleCommand);
    setTimeout(release, COMMAND_WAIT_MS);
  });
  return isPending;
}
