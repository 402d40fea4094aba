import { useLayoutEffect, useRef } from 'preact/hooks';
import CodeText from '../../ui/CodeText.tsx';
import { nextIndex } from '../../ui/roving.ts';

export interface RewindPoint {
  readonly name: string;
  /** Shown in small text below the name. */
  readonly note: string;
  readonly go: () => void;
}

interface Props {
  title: string;
  moments: readonly RewindPoint[];
  /** The button that opened the menu. */
  anchor: HTMLElement;
  onClose: () => void;
}

/** The gap in pixels between the menu and its anchor or the window's edge. */
const GAP = 6;

/** A popover menu of points to rewind to. Esc or a click outside closes it. */
export default function MomentMenu({ title, moments, anchor, onClose }: Props) {
  const menu = useRef<HTMLDivElement>(null);
  const itemsOf = (): HTMLElement[] => [
    ...(menu.current?.querySelectorAll<HTMLElement>('[role=menuitem]') ?? []),
  ];
  useLayoutEffect(() => {
    const { current } = menu;
    if (current === null) return;
    current.showPopover();
    place(current, anchor);
    itemsOf()[0]?.focus({ preventScroll: true });
  }, [anchor]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const items = itemsOf();
    const next = nextIndex(event.key, items.indexOf(event.target as HTMLElement), items.length);
    if (event.key === 'Tab') menu.current?.hidePopover();
    if (next === undefined) return;
    items[next]?.focus();
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div
      class="q-menu"
      role="menu"
      popover="auto"
      aria-label={title}
      ref={menu}
      onKeyDown={onKeyDown}
      onToggle={(event) => {
        if (event.newState === 'closed') onClose();
      }}
    >
      <p class="q-menu-title" role="presentation">
        {title}
      </p>
      {moments.map(({ go, name, note }, at) => (
        <button
          key={at}
          type="button"
          role="menuitem"
          tabIndex={-1}
          onClick={() => {
            menu.current?.hidePopover();
            go();
          }}
        >
          <span class="q-moment">
            <CodeText text={name} />
          </span>
          <span class="q-menu-where">{note}</span>
        </button>
      ))}
    </div>
  );
}

/** Positions the menu above its anchor, over the diagram. */
function place(menu: HTMLElement, anchor: HTMLElement): void {
  const { left, top } = anchor.getBoundingClientRect();
  const room = document.documentElement.clientWidth - menu.offsetWidth - GAP;
  menu.style.left = `${Math.max(GAP, Math.min(left, room))}px`;
  menu.style.top = `${Math.max(GAP, top - menu.offsetHeight - GAP)}px`;
}
