import { useLayoutEffect, useRef } from 'preact/hooks';
import { count } from '../../../labs/designer/phrases.ts';
import type { DesignerState } from '../designer-state.ts';

const UNSAVED = ' Browser storage is full or blocked, so a reload will discard the results.';

export default function RunBar({ state }: { state: DesignerState }) {
  const sides = state.sides.value;
  const isRunning = state.isRunning.value;
  const total = sides.flatMap(({ failures }) => failures).length;
  const done = sides.flatMap(({ drill }) => drill.results).length;
  const answered = sides.reduce((sum, { replies }) => sum + replies.size, 0);
  const bar = useRef<HTMLDivElement>(null);
  const run = useRef<HTMLButtonElement>(null);
  const cancel = useRef<HTMLButtonElement>(null);
  const hadFocus = cancel.current === document.activeElement;
  useLayoutEffect(() => {
    if (!isRunning && hadFocus) run.current!.focus({ preventScroll: true });
  });
  const start = async (): Promise<void> => {
    if (isRunning || !(await state.manifests.usePasted())) return;
    state.run();
    // The results appear below this bar, which is often at the bottom of the window.
    requestAnimationFrame(() => bar.current!.scrollIntoView({ block: 'start' }));
  };
  const isPartial = !isRunning && done > 0 && done < total;
  return (
    <div class="q-designer-run q-designer-row" ref={bar}>
      <button
        type="button"
        id="q-run"
        class="primary"
        ref={run}
        aria-disabled={isRunning}
        onClick={() => void start()}
      >
        {isPartial ? 'Run the rest' : 'Run all failures'}
      </button>
      {isRunning && (
        <button type="button" ref={cancel} onClick={() => state.stop('Cancelled.')}>
          Cancel
        </button>
      )}
      <p role="status">
        {isRunning ? 'Running…' : describeProgress(done, total, state.notice.value)}
        {!isRunning && done > 0 && state.isUnsaved.value && UNSAVED}
      </p>
      {isRunning && (
        <>
          <progress aria-label="Failures simulated" value={answered} max={total} />
          <span>
            {answered} of {total}
          </span>
        </>
      )}
    </div>
  );
}

function describeProgress(done: number, total: number, notice: string): string {
  if (done === total) return `All ${total} failures simulated.`;
  const progress =
    done === 0
      ? `${count(total, 'failure')} to simulate, at a few seconds each.`
      : `Only ${done} of ${total} failures simulated.`;
  return `${notice} ${progress}`.trim();
}
