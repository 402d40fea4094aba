import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { breakSomething } from './mystery.ts';

export default function BreakButton({ session, step }: { session: LabSession; step: StepText }) {
  return (
    <div class="q-task-help">
      <button type="button" class="q-primary" onClick={() => breakSomething(session, step)}>
        Break something
      </button>
    </div>
  );
}
