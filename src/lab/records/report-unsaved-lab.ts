import { branchesOf } from '../timeline/branches.ts';
import { pageAddress } from '../embed/embedding.ts';
import { writeLink } from './lab-link.ts';
import type { LabSession } from '../session/lab-session.ts';
import type { LabRecord } from './record-format.ts';
import { notes } from './record-notes.ts';
import { reportUnsaved } from '../browser-storage/stored.ts';

const ADVICE =
  'To load a lab file, click More (⋯) in the lab, then “Open a file”. In a chapter or' +
  ' playground, “Make this my lab” then keeps it.';

/** Offers the lab and its previous runs as files whenever the browser refuses to store them. */
export function reportUnsavedLab({ keeper, words }: LabSession): void {
  if (keeper === undefined) return;
  const ways = branchesOf(keeper);
  const toFile = async (record: LabRecord, suffix: string): Promise<File> => {
    const link = await writeLink(pageAddress(), words.id, record);
    const name = `${words.id.replaceAll('/', '-')}${suffix}.lab.txt`;
    return new File([`${link}\n`], name, { type: 'text/plain' });
  };
  const getRevision = (): string | undefined => {
    const inputs = keeper.inputs.value.filter(({ input }) => input.type !== 'resize');
    const last = inputs.at(-1);
    return keeper.isSaving || last === undefined ? undefined : `${inputs.length} ${last.atUs}`;
  };
  keeper.note.subscribe((note) => {
    if (note !== notes.storageFull) return;
    const getFiles = async (): Promise<File[]> =>
      keeper.record ? [await toFile(keeper.record, '')] : [];
    reportUnsaved({ label: 'Download this lab', advice: ADVICE, getFiles, getRevision });
  });
  ways.onUnsaved = () => {
    const getFiles = (): Promise<File[]> =>
      Promise.all(ways.all.value.map((way, at) => toFile(way, `-previous-${at + 1}`)));
    reportUnsaved({ label: 'Download previous runs', advice: ADVICE, getFiles });
  };
}
