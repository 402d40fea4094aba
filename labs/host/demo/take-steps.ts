/* The frames of a view that tells the latest action one step at a time. */
import type { StepView } from '../../demos/view.ts';
import { tellStory } from '../../observers/inside/index.ts';
import type { Frame, Story } from '../../observers/inside/inside-shape.ts';
import type { FigureFrame } from '../protocol/figure.ts';
import type { DemoRun } from './index.ts';

/** Before any action, there's one frame. The phase's text follows the last step's own. */
export function takeSteps(run: DemoRun): FigureFrame[] {
  const { session, state, uses } = run;
  const { firstStep, text, trace } = run.status;
  const story = takeStory(run);
  const shown = story
    ? { story }
    : { trace: { ...trace, scene: { ...session.takeScene(), cluster: state.scene.cluster! } } };
  const steps = story?.frames ?? trace.hops;
  const last = Math.max(0, steps.length - 1);
  const first = uses.length === 0 ? last : firstStep;

  return [...Array(last + 1).keys()].slice(first).map((index) => {
    const own = uses.length === 0 ? '' : steps[index]!.text;
    return {
      text: index === last ? `${own} ${text}`.trim() : own,
      speed: 1,
      isGoalMet: index === last && run.phase.isGoal === true,
      off: [],
      panels: [],
      step: { atUs: session.nowUs, index, ...shown },
    };
  });
}

/** Returns undefined for a trace. */
export function takeStory({ demo, session, state }: DemoRun): Story | undefined {
  const view = demo.draws as StepView;
  if (view.type !== 'inside') return undefined;
  const story = tellStory(session.cluster.kernel, state.scene.cluster, view.query);
  const { keySteps } = demo;
  if (!keySteps) return story;
  const isKey = (frame: Frame): boolean =>
    frame === story.frames.at(-1) || keySteps.some((event) => event === frame.event);
  return { ...story, frames: story.frames.filter(isKey) };
}
