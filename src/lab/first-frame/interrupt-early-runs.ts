/*
 * site/early-presses.ts repeats a click on Run once the page's scripts have loaded. A Ctrl-C from
 * before then would reach the lab ahead of that command, and cancel nothing.
 */
const MARK = 'data-interrupted';

/** Marks each Run that Ctrl-C follows, until the clicks have been repeated. */
export function markInterruptedRuns(): void {
  const pressed = new Set<Element>();
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  const handleClick = ({ isTrusted, target }: MouseEvent): void => {
    const run = (target as Element).closest('[data-do=run]')?.closest('q-run');
    if (!run || !isTrusted) return;
    run.removeAttribute(MARK);
    pressed.add(run);
  };
  const handleKey = ({ ctrlKey, key }: KeyboardEvent): void => {
    if (!ctrlKey || key !== 'c' || getSelection()?.toString()) return;
    for (const run of pressed) run.setAttribute(MARK, '');
  };

  addEventListener('click', handleClick, options);
  addEventListener('keydown', handleKey, options);
  addEventListener('DOMContentLoaded', () => listening.abort());
}

/** Whether Ctrl-C has already cancelled this request. The next one starts afresh. */
export function takeInterruption(run: Element): boolean {
  const isMarked = run.hasAttribute(MARK);
  run.removeAttribute(MARK);
  return isMarked;
}
