/*
 * Connects a stepper to its running lab. The stepper selects the step, and the lab runs its checks.
 */
import { computed, effect, signal, untracked, type Signal } from '@preact/signals';
import { h, render, type ComponentChild } from 'preact';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { openSheet } from '../../ui/sheet.ts';
import Workspace, { type WorkspaceProps } from '../../lab/workspace/Workspace.tsx';
import { hasActed } from '../../lab/session/has-acted.ts';
import { whenSettled } from '../../lab/session/when-settled.ts';
import { canShow } from '../../lab/session/opening/choose-opening.ts';
import { isCourseChapter } from '../../lab/session/page/stepper-page.ts';
import { withholdWhy } from '../frame/follow-chapter.ts';
import { frame, onSelect } from '../frame/frame.ts';
import { focusTerminal } from '../frame/shortcuts.ts';
import { pointAtDiagram } from '../names/pointing.ts';
import { liveLab } from '../picture/live-lab.ts';
import { announceProgress } from './announce-progress.ts';
import Checklist from './Checklist.tsx';
import { listHostChoices, withChosenHosts } from './chosen-hosts.ts';
import { spoilsPrediction } from './diagram-spoiler.ts';
import { followTicks } from './follow-ticks.ts';
import KeyMoment from './KeyMoment.tsx';
import { isUnsolved } from './mystery.ts';
import { labOf, outlines, pages, shownPage, stepOf } from './pages.ts';
import PointNote from './PointNote.tsx';
import { skip } from './repeat-notes.ts';
import { noteArrival, progressOf } from './step-progress.ts';
import { goToPage } from './stepper.ts';
import { foldOf } from './task-fold.ts';
import { fillInCommand } from './task-subjects.ts';
import TaskCard from './TaskCard.tsx';
import { PutInTerminal } from './TaskText.tsx';

export function createStepperWorkspace(props: WorkspaceProps): ComponentChild {
  const { session } = props;
  const pageOf = (step: string | undefined): HTMLElement | undefined =>
    pages[outlines.findIndex((one) => canShow(one, session.words.id) && one.step === step)];
  const withTerminal = (child: ComponentChild): ComponentChild =>
    h(PutInTerminal.Provider, { value: (command) => putInTerminal(session, command) }, child);
  const page = signal(shownPage());
  const follow = (): void => void (page.value = shownPage());
  onSelect.add(follow);
  const staticLists = new Map<Element, Element[]>();
  for (const step of session.words.steps) {
    const place = pageOf(step.id)?.querySelector('.q-checklist-body');
    if (!place) continue;
    const outputs = [...place.querySelectorAll('li')].map(
      (task) => task.querySelector('pre')?.textContent,
    );
    const fold = foldOf(pageOf(step.id)!)!;
    staticLists.set(place, [...place.children]);
    place.replaceChildren();
    render(withTerminal(h(Checklist, { session, step, fold, outputs })), place);
    const fill = (selector: string, part: ComponentChild): boolean => {
      const slot = pageOf(step.id)!.querySelector(selector);
      if (!slot) return false;
      staticLists.set(slot, []);
      render(part, slot);
      return true;
    };
    const hasNote = fill('.q-point-note', h(PointNote, { session, step }));
    fill('.q-key-moment', h(KeyMoment, { session, step, hasNote }));
  }
  page.subscribe((shown) => labOf(shown) === session.words.id && showStep(session, stepOf(shown)));
  // Starting over goes back to the lab's first step, and the text follows.
  let known = session.shownStep.peek();
  session.shownStep.subscribe((id) => {
    if (id !== known && id !== stepOf(page.peek())) goToPage(pageOf(id));
    known = id;
  });
  followCovers(session, page);
  setUpAfterSkip(session, page);
  answerInTime(session, page);
  withholdWhy(session);
  followTask(session);
  followResults(session);
  followTicks(session);
  announceProgress(session, () => shownPage().querySelector('.q-why') !== null);
  const labs = [...new Set(pages.flatMap((one) => labOf(one) ?? []))];
  const position = labs.indexOf(session.words.id);
  if (position > 0) {
    // Few chapters have several labs. Without this, Up only has the shell's own history.
    import('./earlier-commands.ts')
      .then(({ recallEarlierCommands }) => recallEarlierCommands(session, labs.slice(0, position)))
      .catch(() => undefined);
  }
  if (position < labs.length - 1) {
    whenSettled(session, async () => {
      const { prepareNextCluster } = await import('./next-cluster.ts');
      prepareNextCluster(session.words.id, () => disconnect(follow, staticLists));
    });
  }
  standInForLinkedStep(session);
  highlightTask(session);
  pointAtDiagram(session);
  liveLab.value = session;
  return h(Workspace, { ...props, card: withTerminal(h(TaskCard, { session })) });
}

function standInForLinkedStep(session: LabSession): void {
  const step = session.words.steps.find(({ id }) => id === session.firstStep);
  if (!step || session.preparation !== 'step' || !isCourseChapter()) return;
  // Without it, the diagram only appears later.
  import('../picture/StepStandIn.tsx')
    .then(({ showStepStandIn }) => showStepStandIn(session, step))
    .catch(() => undefined);
}

function followCovers(session: LabSession, page: Signal<HTMLElement>): void {
  effect(() => {
    const step = session.words.steps.find(({ id }) => id === stepOf(page.value));
    const isHidden = step !== undefined && isUnsolved(session, step);
    const isSpoiler = step !== undefined && spoilsPrediction(session, step);
    document.documentElement.toggleAttribute('data-diagram-hidden', isHidden);
    document.documentElement.toggleAttribute('data-diagram-spoiler', isSpoiler);
    session.isCovered.value = isHidden || isSpoiler;
    // Long output mustn't squeeze the diagram while the task is to select something in it.
    const { terminalSize } = session;
    const isInDiagram = step && progressOf(session, step).task?.select !== undefined;
    if (isInDiagram && terminalSize.outputHeight.value > 0) terminalSize.shrink();
  });
}

/** Shows a verdict while the diagram still agrees with it, before later tasks change the result. */
function answerInTime(session: LabSession, page: Signal<HTMLElement>): void {
  const answered = computed(() => {
    const step = session.words.steps.find(({ id }) => id === stepOf(page.value));
    const done = step?.tasks?.slice(0, progressOf(session, step).tasksDone);
    return done?.some(({ answersPrediction }) => answersPrediction) ? page.value : undefined;
  });
  answered.subscribe((shown) => shown && frame.answer(pages.indexOf(shown)));
}

function disconnect(follow: () => void, staticLists: ReadonlyMap<Element, Element[]>): void {
  // Follow this last turn, to a page of another lab, so that the effects undo what they have set.
  queueMicrotask(() => onSelect.delete(follow));
  liveLab.value = undefined;
  for (const [place, children] of staticLists) {
    render(null, place);
    place.replaceChildren(...children);
  }
}

/** A skipped repeat would have left the cluster ready for the next step, so the lab does that. */
function setUpAfterSkip(session: LabSession, page: Signal<HTMLElement>): void {
  effect(() => {
    if (page.value !== skip.landing || !session.isReady.value) return;
    const result = session.steps.value.find(({ id }) => id === stepOf(page.value));
    if (result === undefined) return;
    skip.landing = undefined;
    if (result.needsSetup) untracked(() => session.solve(result.id, true));
  });
}

function followResults(session: LabSession): void {
  session.run.subscribe((run) => {
    if (run > 1 && !hasActed(session)) frame.startOver(session.words.id);
  });
  computed(() => session.lastSteps.value ?? session.steps.value).subscribe((results) => {
    if (results.length === 0) return;
    const passed = results.filter(({ state }) => state === 'passed').map(({ id }) => id);
    frame.setRun(session.words.id, passed);
  });
}

function followTask(session: LabSession): void {
  const task = computed(() => {
    const step = session.words.steps.find(({ id }) => id === session.shownStep.value);
    return step && progressOf(session, step).task;
  });
  // A phone shows one pane, so turn to the diagram when the next task is only to watch it.
  task.subscribe((next) => {
    if (next?.waitSeconds && !(next.command ?? next.select ?? next.moreHints))
      session.shownPart.value = 'picture';
  });
  session.onType.add((_, text) => {
    if (task.peek()?.isTraced && text.endsWith('\r')) session.ask({ type: 'trace', isOn: true });
  });
}

/** Moves the diagram's rings along, in a step whose tasks are about different hosts. */
function highlightTask(session: LabSession): void {
  const { highlight } = session.diagram;
  effect(() => {
    const step = session.words.steps.find(({ id }) => id === session.shownStep.value);
    const tasks = step?.tasks ?? [];
    const choices = listHostChoices(tasks);
    if (!step || (choices.length === 0 && !tasks.some((task) => task.highlight))) return;
    const { lookBackUs, shownScene } = session.history;
    const { tasksDoneUs = [] } = session.steps.value.find(({ id }) => id === step.id) ?? {};
    const pastTask = tasks[tasksDoneUs.findIndex((atUs) => atUs >= (lookBackUs.value ?? Infinity))];
    const task = pastTask ?? progressOf(session, step).task ?? tasks.at(-1);
    const off = shownScene.value?.machines.filter(({ isOn }) => !isOn).map(({ name }) => name);
    const wanted = withChosenHosts(task?.highlight ?? step.highlight ?? [], choices, off ?? []);
    // Reading the signal also restores the rings after the step's view has been opened again.
    if (highlight.value.join() !== wanted.join()) highlight.value = wanted;
  });
}

/** Types a command without entering it, so that the reader can read or edit it first. */
function putInTerminal(session: LabSession, command: string): void {
  const { firstTerminal } = session.words;
  openSheet();
  session.shownTerminal.value = firstTerminal;
  session.actions.draftCommand(fillInCommand(command, session), firstTerminal);
  focusTerminal();
}

function showStep(session: LabSession, id: string | undefined): void {
  const step = session.words.steps.find((one) => one.id === id);
  if (step === undefined) return;
  session.showStep(id);
  noteArrival(session, step.id, !!step.suspects);
  session.diagram.selected.value = undefined;
  session.why.close();
  session.terminalSize.shrink();
  // A phone shows either the diagram or the terminal, so start with the one the first task needs.
  session.shownPart.value = step.tasks?.[0]?.command === undefined ? 'picture' : 'terminal';
}
