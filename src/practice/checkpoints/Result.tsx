import type { Course } from '../../progress/course.ts';
import type { Failure } from '../diagnosis/failures.ts';
import NextStep from '../../progress/next-step/NextStep.tsx';
import { readQueue } from '../review/queue.ts';
import MissList from '../widgets/MissList.tsx';
import Text from '../widgets/Text.tsx';
import { isPassed, PASS_COUNT, type Attempt } from '../../progress/practice/checkpoint-attempts.ts';
import type { PoolQuestion } from '../pool.ts';

interface Props {
  course: Course;
  attempt: Attempt;
  questions: readonly PoolQuestion[];
  failure: Failure;
  onRetake: () => void;
}

export default function Result({
  attempt,
  course,
  failure: { cause },
  onRetake,
  questions,
}: Props) {
  const diagnosis = { key: cause.id, step: cause.step, ask: '', topic: `Diagnosis: ${cause.name}` };
  const items = [...questions, diagnosis];
  const known = items.filter(({ key }) => attempt.answers[key]!.isRight);
  const missed = items.filter((item) => !known.includes(item));
  const queue = readQueue(questions, Date.now());
  const isReviewDue = queue.missed.some((question) => queue.due.includes(question));
  return (
    <>
      <h2>
        {known.length} of {items.length} right
      </h2>
      <p>
        {isPassed(attempt)
          ? 'You know this part well enough to move on.'
          : `Aim for ${PASS_COUNT} or more: go over what you missed, and retake it when you like.`}
      </p>
      {known.length > 0 && (
        <>
          <h3>What you know</h3>
          <ul class="q-marked" data-mark="right">
            {known.map(({ key, topic }) => (
              <li key={key}>
                <Text text={topic} />
              </li>
            ))}
          </ul>
        </>
      )}
      {missed.length > 0 && (
        <>
          <h3>What to revisit</h3>
          <MissList course={course} missed={missed} />
        </>
      )}
      <NextStep
        after={{ kind: 'checkpoint', missed: missed.map(({ step }) => step), isReviewDue }}
      />
      <p class="print:hidden">
        <button type="button" class="button" onClick={onRetake}>
          Retake with other questions
        </button>
      </p>
    </>
  );
}
