import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { announce } from '../../ui/announce.ts';
import { breakSomething, canBreak } from './mystery.ts';
import { progressOf } from './step-progress.ts';

export default function BreakButton({ session, step }: { session: LabSession; step: StepText }) {
  const onBroken = (): void => {
    const task = progressOf(session, step).task?.text ?? '';
    announce(`One component is now down, and the diagram is hidden. ${task}`, 'reply');
  };
  return (
    <div class="q-task-help">
      <button
        type="button"
        class="q-primary"
        disabled={!canBreak(session)}
        onClick={() => breakSomething(session, step, onBroken)}
      >
        Break something
      </button>
    </div>
  );
}
