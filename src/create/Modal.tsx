import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

interface Props {
  title: string;
  /** For a long form, which gets more room and brings its own footer. */
  isLong?: boolean;
  onClose: () => void;
  children: ComponentChildren;
}

/** A dialog that's open while it's rendered. Any button with `value="close"` closes it. */
export default function Modal({ children, isLong, onClose, title }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current!.showModal(), []);
  const closeOnClick = ({ target }: MouseEvent): void => {
    if ((target as Element).closest('button[value=close]')) dialog.current!.close();
  };
  return (
    <dialog
      ref={dialog}
      class={isLong ? 'q-create-dialog is-long' : 'q-create-dialog'}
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
