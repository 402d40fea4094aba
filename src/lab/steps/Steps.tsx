import type { LabSession } from '../session/lab-session.ts';
import CodeText from '../widgets/CodeText.tsx';
import AllDone from './AllDone.tsx';
import StepNav from './StepNav.tsx';
import StepAnnouncer from './StepAnnouncer.tsx';
import StepPanel from './StepPanel.tsx';

interface Props {
  session: LabSession;
  next?: { href: string; label: string } | undefined;
}

/** The step card. Invisible copies of every step's text keep its height constant. */
export default function Steps({ session, next }: Props) {
  const { steps } = session.words;
  const step = steps.find(({ id }) => id === session.shownStep.value);
  return (
    <section class="q-steps" aria-label="Steps">
      <StepNav session={session} />
      {step === undefined ? (
        <AllDone session={session} next={next} />
      ) : (
        <StepPanel key={`${session.run.value} ${step.id}`} session={session} step={step} />
      )}
      {steps.map(({ id, text }) => (
        <p key={id} class="q-step-spacer">
          <CodeText text={text} />
        </p>
      ))}
      <StepAnnouncer session={session} />
    </section>
  );
}
