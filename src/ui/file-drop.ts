/** Makes an element a drop target for files. It has `data-dropping` while one is held over it. */
export function acceptFileDrops(
  target: HTMLElement,
  onDrop: (files: File[], transfer: DataTransfer) => void,
): void {
  const handle = (event: DragEvent): void => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    // The editor would insert the file's text at the cursor.
    event.stopPropagation();
    target.toggleAttribute('data-dropping', event.type === 'dragover');
    if (event.type === 'drop') onDrop([...event.dataTransfer.files], event.dataTransfer);
  };
  for (const type of ['dragover', 'dragleave', 'drop'] as const) {
    target.addEventListener(type, handle, { capture: true });
  }
}
