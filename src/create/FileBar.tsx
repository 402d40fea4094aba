import { useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { download } from '../ui/download.ts';
import { createDraft, listDrafts, removeDraft, titleOf, toFile, type Draft } from './drafts.ts';
import Modal from './Modal.tsx';
import { templates } from './templates.ts';
import type { Workbench } from './workbench.ts';

/** Starts, opens, switches and downloads drafts. */
export default function FileBar({ bench }: { bench: Workbench }) {
  const dialog = useSignal<'templates' | 'drafts' | undefined>(undefined);
  const picker = useRef<HTMLInputElement>(null);
  const close = (): void => (dialog.value = undefined);
  const openPicked = (): void => {
    void bench.addFiles([...picker.current!.files!]);
    picker.current!.value = '';
  };
  return (
    <div class="q-create-files">
      <button type="button" onClick={() => (dialog.value = 'templates')}>
        New from template
      </button>
      <button type="button" onClick={() => picker.current!.click()}>
        Open a file
      </button>
      <button type="button" onClick={() => (dialog.value = 'drafts')}>
        Drafts
      </button>
      <button type="button" onClick={() => download(toFile(bench.draft.value))}>
        Download
      </button>
      <input
        ref={picker}
        type="file"
        accept=".md,.markdown,.mdx,.txt"
        hidden
        onChange={openPicked}
      />
      {dialog.value === 'templates' && (
        <Modal title="New from template" onClose={close}>
          <p>Whatever you’ve written stays in Drafts.</p>
          {templates.map(({ about, label, text }) => (
            <div key={label} class="q-create-choice">
              <button type="button" value="close" onClick={() => bench.open(createDraft('', text))}>
                {label} <small>{about}</small>
              </button>
            </div>
          ))}
        </Modal>
      )}
      {dialog.value === 'drafts' && (
        <Modal title="Drafts" onClose={close}>
          <DraftList bench={bench} />
        </Modal>
      )}
    </div>
  );
}

function DraftList({ bench }: { bench: Workbench }) {
  const drafts = useSignal(listDrafts());
  const { id } = bench.draft.value;
  const remove = (draft: Draft): void => {
    if (!confirm(`Delete the draft “${titleOf(draft)}”?`)) return;
    removeDraft(draft.id);
    drafts.value = listDrafts();
    if (draft.id === id) bench.open(drafts.value[0] ?? createDraft('', ''));
  };
  return (
    <>
      <p>Drafts are saved in this browser as you type. Download one to keep it anywhere else.</p>
      {drafts.value.length === 0 && <p>You have no drafts yet.</p>}
      {drafts.value.map((draft) => (
        <div key={draft.id} class="q-create-choice">
          <button
            type="button"
            value="close"
            aria-current={draft.id === id}
            onClick={() => bench.open(draft)}
          >
            {titleOf(draft)} <small>{new Date(draft.editedAt).toLocaleString()}</small>
          </button>
          <button
            type="button"
            aria-label={`Delete ${titleOf(draft)}`}
            onClick={() => remove(draft)}
          >
            Delete
          </button>
        </div>
      ))}
    </>
  );
}
