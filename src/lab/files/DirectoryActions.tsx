import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { FileBrowser } from './file-browser.ts';

export default function DirectoryActions({ browser }: { browser: FileBrowser }) {
  const isNaming = useSignal(false);
  const name = useRef<HTMLInputElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => name.current?.focus(), [isNaming.value]);
  const create = (event: Event): void => {
    event.preventDefault();
    void browser.create(name.current!.value.trim());
  };
  const cancel = (event: Event): void => {
    event.preventDefault();
    name.current?.closest<HTMLElement>('.q-files')?.focus();
    isNaming.value = false;
  };
  const upload = (): void => {
    const files = [...(picker.current!.files ?? [])];
    // Otherwise choosing the same file again wouldn't count as a change.
    picker.current!.value = '';
    if (files.length > 0) void browser.upload(files);
  };
  if (isNaming.value) {
    return (
      <form onSubmit={create} onKeyDown={(event) => event.key === 'Escape' && cancel(event)}>
        <input
          ref={name}
          aria-label="File name"
          placeholder="pod.yaml"
          required
          autocapitalize="off"
          spellcheck={false}
        />
        <button type="submit">Create</button>
        <button type="button" onClick={cancel}>
          Cancel
        </button>
      </form>
    );
  }
  return (
    <>
      <button type="button" onClick={() => (isNaming.value = true)}>
        New file
      </button>
      <button type="button" onClick={() => picker.current?.click()}>
        Upload
      </button>
      <input ref={picker} type="file" aria-label="Upload" multiple hidden onChange={upload} />
    </>
  );
}
