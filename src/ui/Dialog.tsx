import type { ComponentChildren, RefObject } from 'preact';

interface Props {
  /** Open the dialog with `dialogRef.current.showModal()`. */
  dialogRef: RefObject<HTMLDialogElement>;
  title: string;
  /** The id of the title's heading. Without it, the children have to show the title. */
  titleId?: string;
  class?: string;
  onClose?: () => void;
  onKeyDown?: (event: KeyboardEvent) => void;
  children: ComponentChildren;
}

/** A modal dialog. Any button with `value="close"` closes it. */
export default function Dialog({ children, dialogRef, title, titleId, ...attributes }: Props) {
  const closeOnClick = ({ target }: MouseEvent): void => {
    if ((target as Element).closest('button[value=close]')) dialogRef.current?.close();
  };
  return (
    <dialog
      ref={dialogRef}
      class="q-dialog"
      aria-label={titleId ? undefined : title}
      aria-labelledby={titleId}
      onClick={closeOnClick}
      {...attributes}
    >
      {titleId && <h3 id={titleId}>{title}</h3>}
      {children}
    </dialog>
  );
}
