/*
 * A link to a step has to do the earlier steps first. Meanwhile, the example run's cluster at that
 * step stands in for the diagram.
 */
import { render } from 'preact';
import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { coverDiagram } from '../../lab/first-frame/hand-over.ts';
import StartDiagram from '../../lab/first-frame/StartDiagram.tsx';
import StartRing from '../../lab/first-frame/StartRing.tsx';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { useScaledSize } from '../../ui/use-size.ts';
import { loadStart } from './load-start.ts';
import type { StepStart } from './step-scenes.ts';

export async function showStepStandIn(session: LabSession, step: StepText): Promise<void> {
  // The cluster is this step's puzzle.
  if (step.isDiagramSpoiler || step.suspects) return;
  const { scene } = await loadStart(session.words.id, step.id);
  const stage = document.querySelector<HTMLElement>('.q-stage');
  if (!stage || session.isReady.peek() || session.signal.aborted) return;

  const standIn = document.createElement('div');
  standIn.className = scene.cluster ? 'q-stand-in' : 'q-stand-in q-ring';
  standIn.dataset['state'] = 'step';
  standIn.ariaHidden = 'true';
  coverDiagram(session, stage, standIn, [step.id]);
  render(<Drawing room={standIn} scene={scene} step={step} />, standIn);
}

function Drawing({ room, scene, step }: StepStart & { room: HTMLElement }) {
  const size = useScaledSize({ current: room });
  const Start = scene.cluster ? StartDiagram : StartRing;
  return size ? <Start scene={scene} steps={[step]} size={size} name="step" /> : null;
}
