import { branchesOf } from '../session/records/branches.ts';
import { pageUrl } from '../../ui/embedding.ts';
import type { LabSession } from '../session/lab-session.ts';
import type { LabRecord } from '../session/records/record-format.ts';
import { recordNotes } from '../session/records/record-notes.ts';
import { openLab } from '../../storage/open-lab.ts';
import { reportUnsaved, type UnsavedWork } from '../../storage/stored.ts';
import { load } from '../../ui/loading/report.ts';
import type { Outgoing } from '../../ui/review/review-outgoing.ts';

const ADVICE =
  'To load a lab file, click More (⋯) in the lab, then “Open a file”. In a chapter or' +
  ' playground, “Make this my lab” then keeps it.';

type Labels = Pick<Outgoing, 'action' | 'what'>;

const AS_FILE = { what: 'file', action: 'Download the file' };
const AS_FILES = { what: 'files', action: 'Download the files' };
const AS_LINK = { what: 'link', action: 'Continue' };

/** Offers the lab and its previous runs as files whenever the browser refuses to store them. */
export function reportUnsavedLab({ recordStore, words }: LabSession): void {
  if (recordStore === undefined) return;
  const branches = branchesOf(recordStore);
  const toFiles = async (
    runs: readonly LabRecord[],
    labels: Labels,
    suffixOf: (at: number) => string,
  ): Promise<File[] | undefined> => {
    const loaded = await load('The preview of what you share', import('./review-lab.ts'));
    const reviewed = await loaded?.reviewLab({
      words,
      page: pageUrl(),
      runs,
      isBackup: true,
      labelsOf: () => labels,
    });
    return reviewed?.map(({ link }, at) => {
      const name = `${words.id.replaceAll('/', '-')}${suffixOf(at)}.lab.txt`;
      return new File([`${link}\n`], name, { type: 'text/plain' });
    });
  };
  const getLab = async (labels: Labels): Promise<File[] | undefined> => {
    const { record } = recordStore;
    return record === undefined ? [] : toFiles([record], labels, () => '');
  };
  const listUsedInputs = () =>
    recordStore.inputs.value.filter(({ input }) => input.type !== 'resize');
  const lab: UnsavedWork = {
    label: 'Download this lab',
    advice: ADVICE,
    getFiles: () => getLab(AS_FILE),
    getRevision() {
      const inputs = listUsedInputs();
      const last = inputs.at(-1);
      if (recordStore.isSaving || last === undefined) return undefined;
      return `${inputs.length} ${last.atUs}`;
    },
    retry: () => recordStore.retry(),
  };
  const previousRuns: UnsavedWork = {
    label: 'Download previous runs',
    advice: ADVICE,
    getFiles: () => toFiles(branches.all.value, AS_FILES, (at) => `-previous-${at + 1}`),
    getRevision: () => (branches.isSaved ? undefined : branches.all.value),
    retry: () => branches.save(),
  };

  // An embedded lab takes these to the site.
  const getHandover = () => (listUsedInputs().length > 0 ? getLab(AS_LINK) : []);
  openLab.work = { ...lab, getFiles: getHandover };
  recordStore.note.subscribe((note) => {
    if (note === recordNotes.storageFull) reportUnsaved(lab);
  });
  branches.onUnsaved = () => reportUnsaved(previousRuns);
}
