import CodeText from '../../ui/CodeText.tsx';
import type { Action } from './actions/action.ts';

const MAIN_ACTIONS_MAX = 4;

interface Props {
  actions: readonly Action[];
  onPerform: (action: Action) => void;
}

/** A row of action buttons, repairs first. Labels omit `subject`, which is already in the title. */
export function MainActions({
  actions,
  subject,
  onLookInside,
  onPerform,
}: Props & { subject: string | undefined; onLookInside: (() => void) | undefined }) {
  const main = [
    ...actions.filter(({ isRestore }) => isRestore),
    ...actions.filter(({ isMain, isRestore }) => isMain && !isRestore),
  ].slice(0, MAIN_ACTIONS_MAX);
  if (main.length === 0 && !onLookInside) return null;
  return (
    <div class="q-inspector-main">
      {main.map((action) => (
        <button
          key={action.label}
          type="button"
          class={action.isRestore ? 'is-restore' : undefined}
          aria-label={action.label}
          title={action.command}
          onClick={() => onPerform(action)}
        >
          {subject ? action.label.replace(` ${subject}`, '') : action.label}
        </button>
      ))}
      {onLookInside && (
        <button type="button" onClick={onLookInside}>
          Look inside
        </button>
      )}
    </div>
  );
}

/** Lists every action with its equivalent shell command. */
export function AllActions({ actions, onPerform }: Props) {
  return (
    <ul class="q-inspector-actions">
      {actions.map((action) => (
        <li key={action.label}>
          <button
            type="button"
            class={action.isRestore ? 'is-restore' : undefined}
            onClick={() => onPerform(action)}
          >
            {action.label}
          </button>
          <div>
            <code>{action.command}</code>
            {action.note && (
              <p>
                <CodeText text={action.note} />
              </p>
            )}
          </div>
        </li>
      ))}
    </ul>
  );
}
