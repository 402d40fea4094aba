import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import Dialog from '../ui/Dialog.tsx';

interface Props {
  title: string;
  /** For a long form, which gets more room and brings its own footer. */
  isLong?: boolean;
  onClose: () => void;
  children: ComponentChildren;
}

/** This page's dialog, which has a Close button and is open while it's rendered. */
export default function Modal({ children, isLong, onClose, title }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current!.showModal(), []);
  return (
    <Dialog
      dialogRef={dialog}
      class={isLong ? 'q-create-dialog is-long' : 'q-create-dialog'}
      title={title}
      onClose={onClose}
    >
      <header>
        <h2>{title}</h2>
        <button type="button" value="close">
          Close
        </button>
      </header>
      {children}
    </Dialog>
  );
}
