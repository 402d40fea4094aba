/* Renders a lab into the page. This module is loaded when the lab is first needed. */
import { render, type ComponentChild } from 'preact';
import type { MarkdownLab } from '../../labs/host/protocol/lab-file.ts';
import type { LabHost } from '../../labs/host/protocol/protocol.ts';
import type { LessonText } from '../../labs/lessons/kit/definition/steps.ts';
import { pageLab } from './loader.ts';
import { embedding } from '../ui/embedding.ts';
import { load } from '../ui/loading/report.ts';
import { withoutCourseFocus } from './essentials/chapter-limits.ts';
import { loadTerms } from './essentials/held-back.ts';
import { handOver, takeBack } from './first-frame/hand-over.ts';
import { followVisibility } from './session/follow-visibility.ts';
import { LabSession } from './session/lab-session.ts';
import { Relay } from './session/relay.ts';
import { chooseRun } from './session/opening/choose-run.ts';
import { confirmOwnLab } from './sharing/own-lab-offer.ts';
import { pageFiles } from './sharing/page-files.ts';
import { problemFromUrl } from './session/page/problem-url.ts';
import { reportUnsavedLab } from './sharing/report-unsaved-lab.ts';
import { reloadOnHashChange } from './session/page/step-url.ts';
import { isCourseChapter } from './session/page/stepper-page.ts';
import { whenSettled } from './session/when-settled.ts';
import { trackVisualViewport } from './workspace/visual-viewport.ts';
import { releaseCaret } from './terminal/release-caret.ts';
import { loadStandby } from './timeline/load-standby.ts';
import { leaveLab } from './timeline/leave-lab.ts';
import { onProgress } from '../progress/passed-steps.ts';
import type { WorkspaceProps } from './workspace/Workspace.tsx';
import { keepFocus } from './workspace/keep-focus.ts';
import { continueFromFrontPage } from './sharing/continue-demo.ts';
import { announceLabStatus } from './narration/announce-lab.ts';

/** `root` must contain a `.q-stage` element. Its `data-next-*` attributes name the next page. */
export function mountLab(
  root: HTMLElement,
  host: LabHost,
  words: LessonText,
  createView: (props: WorkspaceProps) => ComponentChild,
  file?: MarkdownLab,
): LabSession {
  const { nextHref, nextLabel } = root.dataset;
  const relay = new Relay(host, file);
  const steps = words.steps.map(({ id }) => id);
  const { link, step } = chooseRun(words.id, location.hash, { steps });
  const problem = problemFromUrl(root);
  const addressed = {
    ...(step !== undefined && { step }),
    ...(link !== undefined && { link }),
    ...(problem && { problem }),
  };
  // Don't offer placeholder images, which would hide the problem being reproduced.
  const overrides = problem && { title: problem.title, teachesPullFailure: true as const };
  const text = isCourseChapter() ? words : withoutCourseFocus(words);
  const session = new LabSession({ ...text, ...overrides }, { host: relay.host, addressed });
  reloadOnHashChange();
  followVisibility(session);
  onProgress(() => session.followProgress());
  relay.isHeld.subscribe((isHeld) => session.hold('move', isHeld));
  if (file) pageFiles.set(words.id, file);
  reportUnsavedLab(session);
  loadTerms(session);
  if (link === undefined) session.open();
  else void session.invite(link).then(() => continueFromFrontPage(session));
  confirmOwnLab(session);
  if (embedding() !== undefined) {
    void load('Progress reporting', import('./sharing/post-progress.ts')).then((one) =>
      one?.postProgress(session),
    );
  }
  const leave = ({ persisted } = { persisted: false }): void => leaveLab(session, relay, persisted);
  addEventListener('pagehide', leave);
  const next =
    nextHref === undefined || nextLabel === undefined
      ? undefined
      : { href: nextHref, label: nextLabel };
  const stage = root.querySelector<HTMLElement>('.q-stage')!;
  pageLab.showTerminal = () => {
    session.shownPart.value = 'terminal';
    session.isFilesShown.value = false;
  };
  pageLab.close = () => {
    removeEventListener('pagehide', leave);
    leave();
    session.close();
    takeBack(stage, () => render(null, stage));
    root.dataset['lab'] = 'closed';
  };
  if (next && embedding() === undefined) {
    whenSettled(session, () =>
      import('./session/prefetch-next.ts').then((one) => one.prefetchNext(next.href, words.id)),
    );
  }
  handOver(session, stage, () => render(createView({ session, relay, next }), stage));
  trackVisualViewport(stage);
  keepFocus();
  session.run.subscribe(releaseCaret);
  announceLabStatus(session);
  loadStandby(session, relay);
  root.dataset['lab'] = 'open';
  return session;
}
