import { frame } from '../../chapter/frame/frame.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import CodeText from '../../ui/CodeText.tsx';
import { describeWhatsLeft } from './progress-text.ts';

interface Props {
  session: LabSession;
  next?: { href: string; label: string } | undefined;
}

const headings: Readonly<Record<number, string>> = { 1: 'You’re done.', 2: 'Both steps are done.' };

/** The completion message after the last step, with a link to the next page. */
export default function AllDone({ session, next }: Props) {
  const results = session.steps.value;
  const steps = session.words.steps.filter((_, at) => !results[at]?.isOptional);
  const heading = headings[steps.length] ?? `All ${steps.length} steps are done.`;
  const hasUnchecked = frame.steps.length > session.words.steps.length;
  return (
    <>
      <h3>{hasUnchecked ? 'Every check has passed.' : heading}</h3>
      <div class="q-step-body">
        <p class="q-step-text">
          {describeWhatsLeft(frame.steps)}{' '}
          {next !== undefined && <a href={next.href}>Next: {next.label}</a>}
        </p>
        <p class="q-step-state is-passed">
          <CodeText text={`Done: ${steps.at(-1)?.done}`} />
        </p>
      </div>
    </>
  );
}
