/*
 * Boots a chapter's next cluster during the page before it. A worker doesn't outlive its document,
 * so turning to that page then replaces the lab in place. Any other change of cluster reloads the
 * document, which is also how a saved lab is restored.
 */
import { isAddressed } from '../../lab/loader.ts';
import { bootAhead, type BootedAhead } from '../../lab/session/boot-ahead.ts';
import { chooseRun, isSaved } from '../../lab/session/opening/choose-run.ts';
import { decided } from '../../lab/session/opening/page-opening.ts';
import { hasRoomForSecondLab } from '../../ui/device.ts';
import { embedding } from '../../ui/embedding.ts';
import { isNarrow } from '../../ui/sheet.ts';
import { frame, onSelect } from '../frame/frame.ts';
import { labOf, pages } from './pages.ts';
import { labSwitch, replaceLab, usesContainer } from './replace-lab.ts';

const { profiles } = decided.quorateOpening.outline;

/** @param disconnect Detaches the text from the open lab. */
export function prepareNextCluster(openLab: string, disconnect: () => void): void {
  const root = document.querySelector<HTMLElement>('.q-lab')!;
  // A step link or an embed boots only the lab that its URL names.
  if (isAddressed(root) || embedding()) return;
  let next: { readonly lab: string; readonly booted: BootedAhead } | undefined;
  const update = (): void => {
    const page = hasRoom() ? findPageAhead(openLab) : undefined;
    const lab = page && labOf(page);
    if (lab === next?.lab) return;
    next?.booted.drop();
    next = lab ? { lab, booted: boot(lab) } : undefined;
  };
  const listening = new AbortController();
  onSelect.add(update);
  // An answer can change a page's lab: see chosen-design.ts.
  for (const type of ['visibilitychange', 'submit'])
    document.addEventListener(type, update, { signal: listening.signal });
  update();

  labSwitch.inPlace = (page) => {
    // Another tab may have saved that lab meanwhile.
    if (!next || next.lab !== labOf(page) || isSaved(next.lab) || usesContainer()) return false;
    listening.abort();
    onSelect.delete(update);
    labSwitch.inPlace = undefined;
    disconnect();
    next.booted.handOver();
    replaceLab(page);
    return true;
  };
}

function boot(lab: string): BootedAhead {
  return bootAhead(profiles[lab]!, chooseRun(lab, '').request!);
}

/** In a narrow window, the lab only opens on request. */
function hasRoom(): boolean {
  return !document.hidden && !isNarrow() && hasRoomForSecondLab();
}

function findPageAhead(openLab: string): HTMLElement | undefined {
  const page = pages[frame.at + 1];
  const lab = page && labOf(page);
  return lab && lab !== openLab && !isSaved(lab) ? page : undefined;
}
