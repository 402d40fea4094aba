import { frame, goForward } from '../../chapter/frame/frame.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import AllDone from './AllDone.tsx';
import StepNav from './StepNav.tsx';
import StepAnnouncer from './StepAnnouncer.tsx';
import StepPanel from './StepPanel.tsx';
import StepTask from './StepTask.tsx';

interface Props {
  session: LabSession;
  next?: { href: string; label: string } | undefined;
}

/** The step card. Invisible copies of every step's text keep its height constant. */
export default function Steps({ session, next }: Props) {
  const { steps } = session.words;
  const step = steps.find(({ id }) => id === session.shownStep.value);
  const section = session.shownSection.value;
  return (
    <section class="q-steps" aria-label="Steps">
      <StepNav session={session} />
      {section ? (
        <UncheckedStep title={section.title} />
      ) : step === undefined ? (
        <AllDone session={session} next={next} />
      ) : (
        <StepPanel key={`${session.run.value} ${step.id}`} session={session} step={step} />
      )}
      {steps.map(({ id, text }) => (
        <p key={id} class="q-step-spacer">
          <StepTask text={text} />
        </p>
      ))}
      <StepAnnouncer session={session} />
    </section>
  );
}

/** A section of a Markdown lab that has no check. */
function UncheckedStep({ title }: { title: string }) {
  return (
    <>
      <h3>{title}</h3>
      <div class="q-step-actions">
        {frame.at < frame.steps.length - 1 && (
          <button type="button" class="q-primary q-step-next" onClick={goForward}>
            Next
          </button>
        )}
      </div>
      <p class="q-step-body">The lab doesn’t check this step. Follow the text.</p>
    </>
  );
}
