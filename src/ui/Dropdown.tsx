import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';

interface Props {
  /** The dropdown's CSS class and the panel's id. The panel's class is `<name>-list`. */
  name: string;
  title: string;
  label: ComponentChildren;
  /** The panel closes when this turns false, so that it doesn't cover the result. */
  isBusy?: boolean;
  onToggle?: () => void;
  children: ComponentChildren;
}

/**
 * A button that opens a panel of controls. The panel closes on Escape, on a click outside it or on
 * an element marked `data-closes-menu`, and when a dialog that it opened closes.
 */
export default function Dropdown({ name, title, label, isBusy, onToggle, children }: Props) {
  const isOpen = useSignal(false);
  const place = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    isOpen.value = false;
    button.current?.focus({ preventScroll: true });
  };
  useLayoutEffect(() => {
    if (!isBusy && isOpen.peek()) close();
  }, [isBusy]);
  useEffect(() => {
    const leave = (event: Event): void => {
      const target = event.target as Node;
      // The panel shows the result of a dialog that it opened elsewhere in the page.
      if (target instanceof Element && target.closest('dialog:modal')) return;
      if (!place.current?.contains(target)) isOpen.value = false;
    };
    document.addEventListener('pointerdown', leave);
    document.addEventListener('focusin', leave);
    // A dialog's `close` event doesn't bubble, so capture it.
    place.current?.addEventListener('close', close, true);
    return () => {
      document.removeEventListener('pointerdown', leave);
      document.removeEventListener('focusin', leave);
    };
  }, []);
  return (
    <div
      class={`q-dropdown ${name}`}
      ref={place}
      onKeyDown={(event) => {
        const isInSubmenu = (event.target as Element).closest('[popover]') !== null;
        if (event.key === 'Escape' && isOpen.value && !isInSubmenu) close();
      }}
    >
      <button
        type="button"
        title={title}
        ref={button}
        aria-expanded={isOpen.value}
        aria-controls={name}
        onClick={() => {
          isOpen.value = !isOpen.value;
          onToggle?.();
        }}
      >
        {label}
      </button>
      <div
        class={`q-dropdown-panel ${name}-list`}
        id={name}
        onClick={({ target }) => {
          if ((target as Element).closest('[data-closes-menu]')) close();
        }}
        hidden={!isOpen.value}
      >
        {children}
      </div>
    </div>
  );
}
