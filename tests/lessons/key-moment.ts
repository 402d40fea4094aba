import { expect, test } from 'vitest';
import type { ClusterState, Scene } from '../../labs/host/protocol/protocol.ts';
import { openObserved } from '../../labs/host/scene.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import type { Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import type { ViewName } from '../../labs/lessons/kit/definition/steps.ts';
import { drawView } from '../../src/diagram/index.ts';
import { summarize } from '../../src/diagram/summary.ts';
import { sceneAfter } from '../../src/figures/scenes/scenes.ts';
import { listCalls } from '../../src/lab/inside/apiserver/call-rows.ts';
import { describeChart } from '../../src/lab/inside/apiserver/chart-layout.ts';
import { SIZES, VIEWS } from '../site/diagram/sizes.ts';
import { followText } from './chapter-reader.ts';
import { actionsOfTask } from './chapter-text.ts';

/** The step that makes a chapter's main point, and two patterns for the diagram's text summary. */
interface KeyMoment {
  readonly step: string;
  /** For a step that opens an Inside view: the diagram's view that shows it too. */
  readonly view?: ViewName;
  /** Set if the step's last task repairs the failure, so that the moment comes just before it. */
  readonly isRepaired?: true;
  readonly cause: RegExp;
  readonly effect: RegExp;
}

/** Solves the whole lesson if it was edited, so use it in `lesson.full.test.ts`. */
export function testKeyMoment(lesson: Lesson, moment: KeyMoment): void {
  const { words } = lesson;
  const { cause, effect, step } = moment;
  test(`the diagram shows cause and effect after step '${step}'`, async () => {
    const { highlight, view: opened } = words.steps.find(({ id }) => id === step)!;
    const view = moment.view ?? opened;
    const scene = await (moment.isRepaired
      ? sceneBeforeRepair(lesson, step)
      : sceneAfter(words.id, step));
    const drawn = VIEWS.find((one) => one === view) ?? 'architecture';
    const summary =
      view === 'apiserver'
        ? summarizeApiServerTab(scene.cluster!)
        : summarize(drawn, drawView(drawn, scene, SIZES['1366×768'], highlight));
    expect(summary).toMatch(cause);
    expect(summary).toMatch(effect);
  });
}

async function sceneBeforeRepair(lesson: Lesson, id: string): Promise<Scene> {
  // With an empty solution, the solver stops once it has reached the starting state.
  const steps = lesson.words.steps.map((step) => ({ ...step, solution: [] }));
  const { readState, session } = await openObserved({
    ...lesson,
    words: { ...lesson.words, steps },
  });
  playStep(session, id);
  const tasks = steps.find((step) => step.id === id)!.tasks!.slice(0, -1);
  expect(followText(session, tasks.flatMap(actionsOfTask), 0)).toEqual([]);
  return { ...session.takeScene(), cluster: readState!() };
}

/** A line for each call, such as `NAME: Waiting (1 call). Service, …`, and for each chart. */
function summarizeApiServerTab(cluster: ClusterState): string {
  const { apiHistory } = cluster;
  const calls = listCalls(cluster).map(
    ({ backend, detail, name, outcome }) => `${name}: ${outcome} (${detail}). ${backend.status}`,
  );
  const charts = apiHistory?.servers.map((server) => describeChart(apiHistory, server)) ?? [];
  return [...calls, ...charts].join('\n');
}
