import { useSignalEffect } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { frame } from '../../chapter/frame/frame.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { nextOpenStep } from '../../lab/session/step-navigator.ts';
import { announce } from '../../ui/announce.ts';
import { describePassed } from './progress-text.ts';

/** Announces each passed step, and the next one, to screen readers. */
export default function StepAnnouncer({ session }: { session: LabSession }) {
  const known = useRef<{ run: number; passed: ReadonlySet<string> }>();
  useSignalEffect(() => {
    const steps = session.steps.value;
    if (steps.length === 0) return;
    const run = session.run.peek();
    const passed = new Set(steps.filter(({ state }) => state === 'passed').map(({ id }) => id));
    const before = known.current?.run === run ? known.current.passed : passed;
    known.current = { run, passed };
    const fresh = [...passed].findLast((id) => !before.has(id));
    if (fresh === undefined || !session.isLive.peek()) return;
    const { steps: stepTexts } = session.words;
    const step = stepTexts.find(({ id }) => id === fresh)!;
    // A lab that's shown without its text has no sections.
    const sections = frame.steps.some(({ id }) => id === fresh) ? frame.steps : stepTexts;
    announce(describePassed(sections, step, nextOpenStep(steps, fresh)), 'task');
  });
  return null;
}
