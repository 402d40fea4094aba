/*
 * In a narrow window the lab isn't beside the text, so each step has its own picture. It shows the
 * reader's cluster, which is restored if they have a saved run. Until a lab is running, the example
 * run's cluster stands in, labeled as such because its leader or its pods may differ.
 */
import { render } from 'preact';
import { useRef } from 'preact/hooks';
import { pageLab } from '../../lab/loader.ts';
import { useLoaded } from '../../ui/use-loaded.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { formatSeconds } from '../../ui/format-clock.ts';
import { findPart } from '../frame/draw-frame.ts';
import { watchChapter } from '../frame/follow-chapter.ts';
import { frame, selectStep } from '../frame/frame.ts';
import { tappedName } from '../names/pointing.ts';
import { liveLab } from './live-lab.ts';
import LivePicture from './LivePicture.tsx';
import { loadStart } from './load-start.ts';
import { canRestore, restoreLab } from './restore-lab.ts';
import ScenePicture from './ScenePicture.tsx';
import { useIsNear } from './use-is-near.ts';

/** @param pages the elements of the chapter's steps, in order */
export function showStepPictures(pages: readonly HTMLElement[]): void {
  for (const [at, page] of pages.entries()) {
    const place = page.querySelector('.q-step-picture');
    if (place === null) continue;
    render(<StepPicture at={at} />, place);
    tappedName.subscribe((name) => place.toggleAttribute('data-pinned', page.contains(name)));
    // A tap on a pinned picture only lets it go.
    place.addEventListener('click', () => tappedName.value ?? openDiagram(at));
  }
}

function StepPicture({ at }: { at: number }) {
  const chapter = watchChapter();
  const { id, lab } = chapter.steps[at]!;
  const stage = useRef<HTMLDivElement>(null);
  const isNear = useIsNear(stage);
  // Once drawn, it stays, so that the text doesn't move as the reader scrolls.
  const wasNear = useRef(false);
  wasNear.current ||= isNear;
  const session = liveLab.value?.words.id === lab ? liveLab.value : undefined;
  const isLive = session?.isReady.value === true;
  const loaded = useLoaded(null, () => loadStart(lab!, id!), {
    isWanted: isNear && !isLive,
    key: lab,
  });
  const start = typeof loaded === 'object' ? loaded : undefined;
  // A running lab covers its own diagram, and the same rule in stepper.css covers this one.
  const isCovered = !isLive && start?.step.isDiagramSpoiler && chapter.awaitsGuess(at);
  const isSaved = !isLive && isNear && canRestore(lab);
  const restored = useLoaded(null, restoreLab, { isWanted: isSaved });
  const isRestoring = isSaved && restored !== 'failed' && !session?.failure.value;
  const standIn = loaded === 'failed' ? 'This diagram couldn’t be loaded.' : 'An example cluster.';
  const caption = `${standIn} ${isRestoring ? 'Restoring yours…' : 'Tap to open yours.'}`;
  return (
    <div data-diagram-spoiler={isCovered || undefined} data-outdated={isSaved || undefined}>
      <div class="q-picture-stage" ref={stage}>
        {!isLive && <ScenePicture scene={start?.scene} step={start?.step} />}
        {isLive && wasNear.current && (
          <LivePicture session={session} step={session.words.steps.find((one) => one.id === id)} />
        )}
      </div>
      <p>{isLive ? captionOf(session) : caption}</p>
    </div>
  );
}

function captionOf({ history }: LabSession): string {
  const pastUs = history.lookBackUs.value;
  return pastUs === undefined
    ? 'Your cluster now. Tap to change it.'
    : `Your cluster earlier, at ${formatSeconds(pastUs)}. Tap to open it.`;
}

/** The picture's boxes invite a tap, which leads to where they work. */
function openDiagram(at: number): void {
  if (at !== frame.at) selectStep(at);
  findPart('open').click();
  pageLab
    .open?.()
    .then((session) => (session.shownPart.value = 'picture'))
    .catch(() => undefined);
}
