import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

interface Props {
  title: string;
  onClose: () => void;
  children: ComponentChildren;
}

/** A dialog that's open while it's rendered. Any button with `value="close"` closes it. */
export default function Modal({ children, onClose, title }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current!.showModal(), []);
  const closeOnClick = ({ target }: MouseEvent): void => {
    if ((target as Element).closest('button[value=close]')) dialog.current!.close();
  };
  return (
    <dialog
      ref={dialog}
      class="q-create-dialog"
      aria-label={title}
      onClose={onClose}
      onClick={closeOnClick}
    >
      <header>
        <h2>{title}</h2>
        <button type="button" value="close">
          Close
        </button>
      </header>
      {children}
    </dialog>
  );
}
