/* Records the article's picture of each key moment, while the solver plays the steps. */
import type { StepText } from '../../lessons/kit/definition/steps.ts';
import { HistoryLog } from '../../observers/history/index.ts';
import type { SceneReader } from '../../observers/history/whole-scene.ts';
import { tellStory } from '../../observers/inside/index.ts';
import type { Story } from '../../observers/inside/inside-shape.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { findKeyTask, keyStoryOf } from '../protocol/key-task.ts';
import type { RecordedMoment } from '../protocol/step-scene.ts';
import type { Session } from '../session.ts';
import { playStep } from '../steps/play-step.ts';
import { TaskEndWatch } from './task-end.ts';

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

  /** Solves a step. Only a guided step with tasks has a key moment. */
  play(step: StepText): RecordedMoment | undefined {
    const session = this.#session;
    const { id, isUnguided, tasks = [] } = step;
    const key = findKeyTask(tasks);
    if (isUnguided || key === -1) return void playStep(session, id);

    const watch = new TaskEndWatch(tasks[key]!, session);
    const hasJustEnded = (isBeforeInput: boolean): boolean => {
      const doneUs = session.lesson.tasksDoneUs?.[id]?.(session.view)[key];
      return doneUs !== undefined && watch.hasJustEnded(doneUs, isBeforeInput);
    };
    let take: ((inputCount: number) => RecordedMoment) | undefined;
    let moment: RecordedMoment | undefined;
    session.beforeInput = () => {
      if (!session.peekRecorded().solving.isStarted) return;
      // The input is in the record already, but hasn't taken effect.
      const inputCount = session.record.length - 1;
      take ??= this.#start(step, inputCount);
      if (hasJustEnded(true)) moment = take(inputCount);
    };
    playStep(session, id);
    session.beforeInput = undefined;
    take ??= this.#start(step, session.record.length);
    return moment && !hasJustEnded(false) ? moment : take(session.record.length);
  }

  #start(step: StepText, firstInput: number): (inputCount: number) => RecordedMoment {
    const { atUs: startUs, health = {} } = this.#sample();
    const last = this.#log.entries.at(-1)!;
    const query = keyStoryOf(step);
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
      const story = query && tellStory(cluster.kernel, scene.cluster, query);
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
