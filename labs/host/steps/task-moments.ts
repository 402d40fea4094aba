/* Records how the cluster is at the end of each task, while the solver plays a step. */
import type { StepText } from '../../lessons/kit/definition/steps.ts';
import { HistoryLog } from '../../observers/history/index.ts';
import type { SceneReader } from '../../observers/history/whole-scene.ts';
import { tellStory } from '../../observers/inside/index.ts';
import type { InsideView, Story } from '../../observers/inside/inside-shape.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { keyViewOf } from '../protocol/key-task.ts';
import type { TaskMoment } from '../protocol/step-scene.ts';
import type { Session } from '../session.ts';
import { playStep } from './play-step.ts';
import { countLinesAfter } from './point-times.ts';

const STORIES: readonly InsideView[] = ['etcd', 'scheduler', 'controllers', 'kubelet', 'rules'];

export class MomentRecorder {
  readonly #session: Session;
  readonly #readScene: SceneReader;
  readonly #log: HistoryLog;

  constructor(session: Session, readScene: SceneReader) {
    this.#session = session;
    this.#readScene = readScene;
    this.#log = new HistoryLog(session.cluster.kernel, readScene);
    session.beforeFault = () => this.#log.prepareForFault();
    session.afterFault = () => this.#log.noteFault();
  }

  /**
   * Solves a step, and returns a moment for each task. A check can pass before its effect shows, so
   * a task ends only when the next one is about to begin, after any wait in its solution.
   */
  play(step: StepText): TaskMoment[] {
    const session = this.#session;
    const { tasks = [] } = step;
    const linesAfter = tasks.map((_, at) => countLinesAfter(tasks, at));
    const moments: TaskMoment[] = [];
    let take: ((inputCount: number) => TaskMoment) | undefined;
    const endTasks = (linesLeft: number, inputCount: number): void => {
      take ??= this.#start(step, inputCount);
      while (linesLeft <= (linesAfter[moments.length] ?? -1)) moments.push(take(inputCount));
    };
    session.beforeInput = () => {
      const { isStarted, lines } = session.peekRecorded().solving;
      // The input is in the record already, but hasn't taken effect.
      if (isStarted) endTasks(lines.length, session.record.length - 1);
    };
    playStep(session, step.id);
    session.beforeInput = undefined;
    endTasks(0, session.record.length);
    return moments;
  }

  #start(step: StepText, firstInput: number): (inputCount: number) => TaskMoment {
    const { atUs: startUs, health = {} } = this.#sample();
    const last = this.#log.entries.at(-1)!;
    const view = STORIES.find((one) => one === keyViewOf(step));
    const hasServices = !step.hides?.includes('kube-proxy');
    return (inputCount) => {
      const { cluster, record } = this.#session;
      const scene = this.#sample();
      const entries = this.#log.entries
        .filter((entry) => entry.atUs >= startUs && entry !== last)
        // The step's first fault can share its entry with the end of the setup.
        .map((entry) => ({
          ...entry,
          events: entry.events.filter((one) => !last.events.includes(one)),
        }));
      const story = view && tellStory(cluster.kernel, scene.cluster, { view, hasServices });
      return structuredClone({
        scene,
        entries: [{ atUs: startUs - 1, health, events: [] }, ...entries],
        inputs: record.slice(firstInput, inputCount).map(({ atUs, input, isAtPrompt }) => ({
          atUs,
          input,
          ...(isAtPrompt && { isAtPrompt }),
        })),
        ...(story && { story: keepLastFrame(story) }),
      });
    };
  }

  /** The history's own next sample would come after the next input. */
  #sample(): Scene {
    this.#log.noteFault();
    return this.#readScene();
  }
}

function keepLastFrame(story: Story): Story {
  const frame = story.frames.at(-1)!;
  if (story.view !== 'etcd' || !story.diagram) return { ...story, frames: [frame] };
  const diagram = { ...story.diagram, moments: [story.diagram.moments[frame.at]!] };
  return { ...story, diagram, frames: [{ ...frame, at: 0 }] };
}
