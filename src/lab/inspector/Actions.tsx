import CodeText from '../../ui/CodeText.tsx';
import { splitActions, type Action } from './actions/action.ts';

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
  const { main } = splitActions(actions);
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

/** The other actions with their shell commands, and then the commands behind the main buttons. */
export function AllActions({ actions, onPerform }: Props) {
  const { main, others } = splitActions(actions);
  return (
    <>
      {others.length > 0 && (
        <ul class="q-inspector-actions">
          {others.map((action) => (
            <li key={action.label}>
              <button
                type="button"
                class={action.isRestore ? 'is-restore' : undefined}
                onClick={() => onPerform(action)}
              >
                {action.label}
              </button>
              <Command action={action} />
            </li>
          ))}
        </ul>
      )}
      {main.length > 0 && (
        <dl class="q-inspector-equivalents">
          {main.map((action) => (
            <div key={action.label}>
              <dt>{action.label}, as a command</dt>
              <dd>
                <Command action={action} />
              </dd>
            </div>
          ))}
        </dl>
      )}
    </>
  );
}

function Command({ action: { command, note } }: { action: Action }) {
  return (
    <div>
      <code>{command}</code>
      {note && (
        <p>
          <CodeText text={note} />
        </p>
      )}
    </div>
  );
}
