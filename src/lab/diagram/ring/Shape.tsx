import type { ComponentChildren } from 'preact';
import { targetId, type Target } from '../../../diagram/target.ts';
import type { DiagramState } from '../../../diagram/diagram-state.ts';
import { nextIndex } from '../../../ui/roving.ts';
import type { Rect } from '../../../diagram/ring/geometry.ts';

interface Props {
  diagram: DiagramState;
  target: Target;
  label: string;
  place: Rect;
  /**
   * True for the shape that Tab focuses first, until another shape in the toolbar has had the
   * focus.
   */
  isFirst: boolean;
}

/** An invisible button over a part of the ring. It opens the inspector. */
export default function Shape({ diagram, target, label, place, isFirst }: Props) {
  const id = targetId(target);
  const selected = diagram.selected.value;
  const isSelected = selected !== undefined && targetId(selected) === id;
  const toggle = (): void => {
    diagram.selected.value = isSelected ? undefined : target;
  };
  return (
    <rect
      class="q-ring-shape"
      {...place}
      rx={place.width === place.height ? place.width / 2 : 10}
      role="button"
      aria-label={label}
      aria-haspopup="dialog"
      aria-expanded={isSelected}
      data-target={id}
      tabindex={isFirst ? 0 : -1}
      {...handlersFor(toggle)}
    />
  );
}

/** The event handlers of a control in a `Toolbar`. */
export function handlersFor(activate: () => void) {
  const onKeyDown = (event: KeyboardEvent): void => {
    const all = siblingsOf(event);
    const next = nextIndex(event.key, all.indexOf(event.currentTarget as SVGElement), all.length);
    if (next !== undefined) all[next]?.focus();
    else if (event.key !== 'Enter' && event.key !== ' ') return;
    // A held key would otherwise record a power cut many times a second.
    else if (!event.repeat) activate();
    event.preventDefault();
  };
  return { onClick: activate, onKeyDown, onFocus: becomeTabStop };
}

/** One Tab stop for its shapes. The arrow keys move between them. */
export function Toolbar({ label, children }: { label: string; children: ComponentChildren }) {
  return (
    <g role="toolbar" aria-label={label}>
      {children}
    </g>
  );
}

function siblingsOf({ currentTarget }: Event): SVGElement[] {
  const toolbar = (currentTarget as Element).closest('[role=toolbar]')!;
  return [...toolbar.querySelectorAll<SVGElement>('[data-target]')];
}

function becomeTabStop(event: FocusEvent): void {
  for (const shape of siblingsOf(event))
    shape.setAttribute('tabindex', shape === event.currentTarget ? '0' : '-1');
}
