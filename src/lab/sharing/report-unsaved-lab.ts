import { branchesOf } from '../session/records/branches.ts';
import { pageUrl } from '../../ui/embedding.ts';
import { writeLink } from '../session/records/lab-link.ts';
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

const AS_FILE = { what: 'file', action: 'Download the file' };
const AS_FILES = { what: 'files', action: 'Download the files' };
const AS_LINK = { what: 'link', action: 'Continue' };

/** Offers the lab and its previous runs as files whenever the browser refuses to store them. */
export function reportUnsavedLab({ recordStore, words }: LabSession): void {
  if (recordStore === undefined) return;
  const branches = branchesOf(recordStore);
  const toFile = async (record: LabRecord, suffix: string): Promise<File> => {
    const link = await writeLink(pageUrl(), words.id, record);
    const name = `${words.id.replaceAll('/', '-')}${suffix}.lab.txt`;
    return new File([`${link}\n`], name, { type: 'text/plain' });
  };
  const review = async (runs: readonly LabRecord[], labels: Omit<Outgoing, 'texts'>) => {
    const loaded = await load('The preview of what you share', import('./review-lab.ts'));
    const inputs = runs.flatMap((run) => run.inputs);
    return loaded !== undefined && loaded.reviewLab(words, inputs, labels);
  };
  const getLab = async (labels: Omit<Outgoing, 'texts'>): Promise<File[] | undefined> => {
    const { record } = recordStore;
    if (record === undefined) return [];
    return (await review([record], labels)) ? [await toFile(record, '')] : undefined;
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
    async getFiles() {
      const runs = branches.all.value;
      if (!(await review(runs, AS_FILES))) return undefined;
      return Promise.all(runs.map((run, at) => toFile(run, `-previous-${at + 1}`)));
    },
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
