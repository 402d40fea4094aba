import { useSignal } from '@preact/signals';
import type { Rewinder } from '../timeline/rewinder.ts';
import type { Action } from '../session/records/actions.ts';
import { formatClock } from '../../ui/format-clock.ts';
import CodeText from '../../ui/CodeText.tsx';
import { nextIndex } from '../../ui/roving.ts';

interface Props {
  actions: readonly Action[];
  rewinder: Rewinder;
}

/** Commands and faults, newest first. Choosing one rewinds to just before it. */
export default function ActionList({ actions, rewinder }: Props) {
  const focused = useSignal(0);
  const tabStop = Math.min(focused.value, actions.length - 1);
  const onKeyDown = (event: KeyboardEvent): void => {
    const next = nextIndex(event.key, tabStop, actions.length);
    if (next === undefined) return;
    (event.currentTarget as HTMLElement).querySelectorAll('button')[next]?.focus();
    event.preventDefault();
  };
  if (actions.length === 0) return null;
  return (
    <div
      class="q-action-list"
      role="toolbar"
      aria-label="Rewind"
      aria-orientation="vertical"
      onKeyDown={onKeyDown}
    >
      {actions.map((action, at) => (
        <button
          key={action.before}
          type="button"
          class="q-action"
          tabIndex={at === tabStop ? 0 : -1}
          onFocus={() => (focused.value = at)}
          onClick={() => void rewinder.goBefore(action)}
        >
          <span class="q-hidden">Before </span>
          <span class="q-moment">
            <CodeText text={action.name} />
          </span>
          <small>{formatClock(action.atUs)}</small>
        </button>
      ))}
    </div>
  );
}
