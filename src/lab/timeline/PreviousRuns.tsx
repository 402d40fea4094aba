import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { announce } from '../../ui/announce.ts';
import CodeText from '../../ui/CodeText.tsx';
import Dialog from '../../ui/Dialog.tsx';
import { formatClock } from '../../ui/format-clock.ts';
import { plural } from '../../ui/plural.ts';
import { actionsOf } from '../session/records/actions.ts';
import type { LabRecord } from '../session/records/record-format.ts';
import type { RecordStore } from '../session/records/record-store.ts';
import { deleteRuns, listSavedFiles } from './delete-runs.ts';
import type { Rewinder } from './rewinder.ts';

interface Props {
  rewinder: Rewinder;
  recordStore: RecordStore;
  onClose: () => void;
}

/** The dialog in which the reader returns to a previous run, or deletes it. */
export default function PreviousRuns({ onClose, recordStore, rewinder }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  const doomed = useSignal<readonly LabRecord[] | undefined>(undefined);
  const runs = rewinder.branches.all.value;
  useLayoutEffect(() => dialog.current!.showModal(), []);
  // A run that another tab has deleted mustn't stay on offer here.
  useLayoutEffect(() => {
    const refresh = (): void => rewinder.branches.refresh();
    refresh();
    addEventListener('storage', refresh);
    return () => removeEventListener('storage', refresh);
  }, [rewinder]);
  // The question and the list replace each other, and with them the button that had the focus.
  useLayoutEffect(() => dialog.current!.querySelector('button')!.focus(), [doomed.value]);
  const restore = (run: LabRecord, name: string): void => {
    void rewinder.take(run, name);
    onClose();
  };
  const confirm = (): void => {
    deleteRuns(recordStore, doomed.value!);
    announce(`Deleted ${plural(doomed.value!.length, 'run')}.`, 'reply');
    doomed.value = undefined;
  };
  return (
    <Dialog dialogRef={dialog} title="Previous runs" titleId="q-runs-title" onClose={onClose}>
      {doomed.value ? (
        <Question runs={doomed.value} onYes={confirm} onNo={() => (doomed.value = undefined)} />
      ) : (
        <>
          <p>
            {runs.length > 0
              ? 'Select a run to return to it. This browser keeps each one until you delete it.'
              : 'There are no previous runs.'}
          </p>
          <ul class="q-runs">
            {runs.map((run, at) => (
              <Entry key={at} run={run} onTake={restore} onDelete={() => (doomed.value = [run])} />
            ))}
          </ul>
          <div class="q-row">
            <button type="button" value="close">
              Close
            </button>
            {runs.length > 1 && (
              <button type="button" onClick={() => (doomed.value = runs)}>
                Delete all
              </button>
            )}
          </div>
        </>
      )}
    </Dialog>
  );
}

interface EntryProps {
  run: LabRecord;
  onTake: (run: LabRecord, name: string) => void;
  onDelete: () => void;
}

function Entry({ onDelete, onTake, run }: EntryProps) {
  const name = nameOf(run);
  const facts = [formatClock(run.head.endUs), plural(actionsOf(run.inputs).length, 'action')];
  const files = listSavedFiles([run]).size;
  if (files > 0) facts.push(plural(files, 'file'));
  return (
    <li>
      <button type="button" onClick={() => onTake(run, name)}>
        <span class="q-moment">
          <CodeText text={name} />
        </span>
        <small>{facts.join(', ')}</small>
      </button>
      <button type="button" onClick={onDelete}>
        Delete
        <span class="q-hidden">
          {' '}
          the run that ends with <CodeText text={name} />
        </span>
      </button>
    </li>
  );
}

interface QuestionProps {
  runs: readonly LabRecord[];
  onYes: () => void;
  onNo: () => void;
}

function Question({ onNo, onYes, runs }: QuestionProps) {
  const which =
    runs.length > 1 ? `all ${runs.length} runs` : `the run that ends with ${nameOf(runs[0]!)}`;
  return (
    <>
      <p class="q-moment" id="q-runs-question">
        <CodeText text={`Delete ${which}?`} /> Commands and files that no other run has are deleted
        too, along with unsaved edits to those files.
      </p>
      <div class="q-row">
        <button type="button" aria-describedby="q-runs-question" onClick={onNo}>
          Cancel
        </button>
        {/* A double click on Delete mustn't confirm. */}
        <button type="button" class="q-primary" onClick={({ detail }) => detail < 2 && onYes()}>
          Delete for good
        </button>
      </div>
    </>
  );
}

function nameOf({ inputs }: LabRecord): string {
  return actionsOf(inputs).at(-1)?.name ?? 'the first keystrokes';
}
