/* Copies a lab that came from a link or file over the reader's own saved lab. */
import { Branches, type LeaveOutcome } from '../session/records/branches.ts';
import { draftsOf } from '../files/drafts.ts';
import { storedKeys, textKeysOf } from '../session/records/file-texts.ts';
import { CONFIRMATION } from './own-lab-offer.ts';
import type { RecordStore } from '../session/records/record-store.ts';
import { urlWithoutHash } from '../session/page/step-url.ts';
import type { LessonText } from '../../../labs/lessons/kit/definition/steps.ts';
import { saveSteps } from '../../progress/save-steps.ts';
import { writeTabText } from '../../storage/tab-storage.ts';

const DONE = 'This is now your lab.';
const REPLACED = `${DONE} The one it replaced is under “Previous runs” in the clock menu.`;
const UNCHANGED = 'Nothing was changed.';
const REFUSED = `Browser storage is full or blocked, so this can’t become your lab. ${UNCHANGED}`;
const UNREADABLE = `Your own lab can’t be read. Go back to it and start over first. ${UNCHANGED}`;
const HAS_DRAFTS = `Save or discard your unsaved edits in the Files pane first. ${UNCHANGED}`;
const EMPTY = `This lab has nothing to save yet. ${UNCHANGED}`;

const confirmations: Readonly<Record<Exclude<LeaveOutcome, 'full'>, string>> = {
  within: DONE,
  kept: REPLACED,
};

interface Outcome {
  readonly isSaved: boolean;
  readonly text: string;
}

/** Stores both the new lab and the one it replaces, or leaves the storage as it was. */
export function saveAsOwnLab(linked: RecordStore): Outcome {
  const { record } = linked;
  if (record === undefined) return { isSaved: false, text: EMPTY };
  // Refuse if there are unsaved file edits, which are stored under the shared lab's name and
  // wouldn't be copied.
  if (draftsOf(linked.name).all.value.length > 0) return { isSaved: false, text: HAS_DRAFTS };
  // The page is about to unload, so it can't wait for large files to be stored.
  if (!textKeysOf(record.inputs).every((key) => storedKeys.has(key))) {
    return { isSaved: false, text: REFUSED };
  }
  const own = linked.readOwnLab();
  if (!own.isSaving) return { isSaved: false, text: UNREADABLE };
  const branches = new Branches(own.name);
  const restoreBranches = branches.backUp();
  const left = branches.leave(own.record, record);
  if (left !== 'full') {
    own.exchange(record);
    if (own.isSaving) return { isSaved: true, text: confirmations[left] };
  }
  restoreBranches();
  return { isSaved: false, text: REFUSED };
}

export function makeOwnLab(linked: RecordStore, words: LessonText): void {
  const { isSaved, text } = saveAsOwnLab(linked);
  if (!isSaved) {
    linked.note.value = text;
    return;
  }
  // The next page chooses its step from the progress, and on a phone may never open the lab.
  saveSteps(
    words,
    linked.record!.head.passed.filter((id) => words.steps.some((step) => step.id === id)),
  );
  // The lab is saved even if the confirmation can't be.
  writeTabText(CONFIRMATION, text);
  location.assign(urlWithoutHash());
}
