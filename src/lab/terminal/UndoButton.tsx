import type { Rewinder } from '../timeline/rewinder.ts';

interface Props {
  rewinder: Rewinder;
  /** For a phone, where the diagram and its switches take the terminal's place. */
  isInToolbar?: boolean;
}

/** Rewinds to just before the latest command, fault or file save. */
export default function UndoButton({ isInToolbar, rewinder }: Props) {
  const latest = rewinder.undoable.value;
  const isBusy = rewinder.progress.value !== undefined;
  return (
    <button
      type="button"
      class={isInToolbar ? 'q-diagram-undo' : 'q-tab q-undo'}
      title={latest ? `Undo ${latest.replaceAll('`', '')}` : 'Nothing to undo yet'}
      data-standby={rewinder.standby.value?.isReady.value ? 'ready' : undefined}
      // Unlike `disabled`, this keeps the focus during the rewind.
      aria-disabled={latest === undefined || isBusy}
      onClick={() => void rewinder.undo()}
    >
      {isBusy ? 'Undoing…' : 'Undo'}
    </button>
  );
}
