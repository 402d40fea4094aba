import { diagramDivider, measurePane, resizePane, savePosition, textDivider } from './dividers.ts';
import type { Divider } from './dividers.ts';

/** How far a click moves a border, in percent. */
const STEP = 5;

const PANES = [
  { name: 'Text', border: textDivider, less: 'Narrower text', more: 'Wider text' },
  { name: 'Diagram', border: diagramDivider, less: 'Shorter diagram', more: 'Taller diagram' },
];

function move(border: Divider, step: number): void {
  const { paneSize, parentSize } = measurePane(border);
  resizePane(border, (paneSize / parentSize) * 100 + step);
  savePosition(border);
}

/** Moves the dividers for a reader who can point but not drag. */
export default function ResizeButtons() {
  return (
    <div class="q-resize q-resize-buttons" role="group" aria-label="Pane sizes" data-repeatable>
      {PANES.map(({ name, border, less, more }) => (
        <div key={name} data-axis={border.axis}>
          <span aria-hidden="true">{name}</span>
          {[less, more].map((label) => (
            <button
              key={label}
              type="button"
              class="q-icon-button"
              aria-label={label}
              title={label}
              onClick={() => move(border, label === more ? STEP : -STEP)}
            >
              <svg viewBox="0 0 16 16" aria-hidden="true">
                <path d={label === more ? 'M3 8h10M8 3v10' : 'M3 8h10'} />
              </svg>
            </button>
          ))}
        </div>
      ))}
    </div>
  );
}
