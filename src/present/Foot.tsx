import type { Signal } from '@preact/signals';
import CodeText from '../ui/CodeText.tsx';
import { exitUrl, setFullScreen } from './leave.ts';
import type { Presentation } from './presentation.ts';

interface Props {
  title: string;
  /** Undefined in a playground, and while a chapter's lab is loading. */
  presentation?: Presentation | undefined;
  /** Undefined on a page without a lab. */
  isTerminalOpen?: Signal<boolean> | undefined;
  go: (direction: 'forward' | 'back') => void;
}

/** The presenter's place and controls, and the notice when a step can't go on. */
export default function Foot({ go, isTerminalOpen, presentation, title }: Props) {
  const { step = 0 } = presentation?.place.value ?? {};
  const steps = presentation?.deck.steps;
  const [trouble, label] = [presentation?.trouble.value?.message, presentation?.forwardLabel.value];
  const isBusy = Boolean(presentation?.pending.value);
  const isRunning = presentation?.running.value !== undefined;
  const offer = trouble === undefined ? label : 'Go on anyway';
  return (
    <>
      {trouble !== undefined && (
        <div class="q-present-trouble" role="alert">
          <p>
            <strong>This step can’t go on.</strong> <CodeText text={trouble} />
          </p>
          <p>
            Press <kbd>PageUp</kbd> to repair the cluster and restart the step, or{' '}
            <kbd>PageDown</kbd> to go on anyway.
          </p>
        </div>
      )}
      <nav aria-label="Presentation" aria-busy={isBusy}>
        <p class="q-present-title">{title}</p>
        <p class="q-present-count">{steps && `· ${step + 1} of ${steps.length}`}</p>
        {isTerminalOpen && (!steps || steps[step]!.stage) && (
          <button
            type="button"
            aria-pressed={isTerminalOpen.value}
            onClick={() => (isTerminalOpen.value = !isTerminalOpen.value)}
          >
            Terminal
          </button>
        )}
        {document.fullscreenEnabled && (
          <button
            type="button"
            class="q-present-full"
            onClick={() => setFullScreen(!document.fullscreenElement)}
          >
            Full screen
          </button>
        )}
        <a href={exitUrl()} aria-keyshortcuts="Escape">
          Exit
        </a>
        {presentation && (
          <button type="button" aria-keyshortcuts="PageUp" onClick={() => go('back')}>
            {trouble === undefined ? 'Back' : 'Restart the step'}
          </button>
        )}
        {label !== undefined && (
          <button
            type="button"
            class="button primary"
            aria-keyshortcuts="PageDown"
            data-running={isRunning || undefined}
            onClick={() => go('forward')}
          >
            <span>
              <CodeText text={isRunning ? 'The lab is working' : offer!} />
            </span>
          </button>
        )}
      </nav>
    </>
  );
}
