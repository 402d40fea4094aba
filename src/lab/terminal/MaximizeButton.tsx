import type { TerminalSize } from '../session/terminal/terminal-size.ts';

const OUTWARDS = 'M9.5 2.5h4v4M13.5 2.5 9 7M6.5 13.5h-4v-4M2.5 13.5 7 9';
const INWARDS = 'M13 7H9V3M9 7l4.5-4.5M3 9h4v4M7 9l-4.5 4.5';

export default function MaximizeButton({ size }: { size: TerminalSize }) {
  const isMaximized = size.mode.value === 'maximized';
  return (
    <button
      type="button"
      class="q-tab q-icon-button q-maximize"
      aria-label="Maximize terminal"
      aria-pressed={isMaximized}
      title={isMaximized ? 'Show the diagram' : 'Maximize terminal'}
      onClick={() => size.toggle()}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d={isMaximized ? INWARDS : OUTWARDS} />
      </svg>
    </button>
  );
}
