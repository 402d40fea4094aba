/* Offers the link that takes a reader's progress and open lab from an embed to the site itself. */
import { linkTo } from '../../link-to.ts';
import { formatHandover } from '../../progress/file/handover.ts';
import { formatProgressFile } from '../../progress/file/progress-file.ts';
import { exportProgress } from '../../progress/file/progress-store.ts';
import { listProgressTexts } from '../../progress/practice/own-texts.ts';
import { ProgressError, type Progress } from '../../progress/progress-data.ts';
import { openLab } from '../../storage/open-lab.ts';
import CopyButton from '../../ui/CopyButton.tsx';
import { download } from '../../ui/download.ts';
import { pageUrl } from '../../ui/embedding.ts';
import { showFrameDialog } from '../../ui/frame-dialog.ts';
import { reviewOutgoing } from '../../ui/review/review-outgoing.ts';

/** Browsers refuse much longer URLs. */
const LINKED_LAB_MAX_BYTES = 1_000_000;

export async function offerToContinue(): Promise<void> {
  const files = openLab.work ? await openLab.work.getFiles() : [];
  if (files === undefined) return;
  const progress = readProgress();
  const texts = listProgressTexts(progress);
  if (!(await reviewOutgoing({ what: 'link', action: 'Continue', texts }))) return;

  // A lab's file holds its link.
  const [lab] = files;
  const isLinked = lab !== undefined && lab.size <= LINKED_LAB_MAX_BYTES;
  const link = await formatHandover(location.origin + linkTo('/'), {
    progress: formatProgressFile(progress, new Date().toISOString().slice(0, 10)),
    page: isLinked ? (await lab.text()).trim() : pageUrl(),
  });
  showFrameDialog(
    'Continue on the site',
    <ContinueOffer link={link} lab={lab} isLinked={isLinked} />,
  );
}

function readProgress(): Progress {
  try {
    return exportProgress(linkTo('/').slice(0, -1)).progress;
  } catch (error) {
    if (!(error instanceof ProgressError)) throw error;
    // Storage is blocked, and there's no progress in memory either.
    return { labs: {}, pages: {}, incidents: {} };
  }
}

interface Props {
  link: string;
  lab: File | undefined;
  isLinked: boolean;
}

function ContinueOffer({ link, lab, isLinked }: Props) {
  const isLabClosed = openLab.work === undefined && document.getElementById('lab') !== null;
  return (
    <>
      <p>
        This link takes your progress {isLinked && 'and this lab '}to {location.host}, where storage
        isn’t cleared when you quit. If it doesn’t open, copy it into a new tab.
      </p>
      {isLabClosed && <p>To take your lab too, close this and open the lab first.</p>}
      {lab && !isLinked && <p>Your lab is too large for a link. {openLab.work?.advice}</p>}
      <div>
        <a class="button primary" href={link} target="_blank" rel="noopener">
          Open in a new tab
        </a>
        {lab && !isLinked && (
          <button type="button" onClick={() => download(lab)}>
            Download this lab
          </button>
        )}
        <CopyButton label="Copy the link" text={() => link} />
        <button type="button" value="close">
          Close
        </button>
      </div>
    </>
  );
}
