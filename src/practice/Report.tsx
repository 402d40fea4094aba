/* Practice on the progress page: what's due, what was missed, and the checks' results. */
import { linkTo } from '../link-to.ts';
import { isFinished, readAttempts, scoreOf } from '../progress/practice/checkpoint-attempts.ts';
import type { Course } from '../progress/course.ts';
import { useProgress } from '../progress/hooks.ts';
import PastChecks from './on-call/PastChecks.tsx';
import { loadQuestions } from './review/load-questions.ts';
import { describeNextDue, readQueue, type Queue } from './review/queue.ts';
import LoadFailure from './widgets/LoadFailure.tsx';
import MissList from './widgets/MissList.tsx';
import { useLoaded } from '../ui/use-loaded.ts';
import { plural } from '../ui/plural.ts';

export default function Report({ course }: { course: Course }) {
  const bank = useLoaded(loadQuestions);
  useProgress();
  return (
    <div class="q-prose">
      <div class="q-due print:hidden">
        {bank === 'failed' ? (
          <LoadFailure what="Your review queue" />
        ) : (
          bank && <Due course={course} queue={readQueue(bank, Date.now())} />
        )}
      </div>
      <ul class="q-checkpoint-scores" aria-label="Checkpoints">
        {course.parts.map(
          ({ checkpoint, label }) =>
            checkpoint && (
              <li key={checkpoint}>
                <a href={linkTo(`/checkpoints/${checkpoint}/`)}>{label} checkpoint</a>
                <span>{describeAttempts(checkpoint)}</span>
              </li>
            ),
        )}
      </ul>
      <PastChecks />
    </div>
  );
}

function Due({ course, queue }: { course: Course; queue: Queue }) {
  const { due, missed } = queue;
  return (
    <>
      {due.length > 0 ? (
        <p class="q-row">
          <strong>{plural(due.length, 'question is', 'questions are')} due for review.</strong>
          <a class="button" href={linkTo('/review/')}>
            Review now
          </a>
        </p>
      ) : (
        <p>Nothing is due for review. {describeNextDue(queue)}</p>
      )}
      {missed.length > 0 && (
        <details>
          <summary>Questions you missed ({missed.length})</summary>
          <MissList course={course} missed={missed} />
        </details>
      )}
    </>
  );
}

function describeAttempts(checkpoint: string): string {
  const attempts = readAttempts(checkpoint);
  const scores = attempts.filter(isFinished).map(scoreOf);
  const latest = scores.at(-1);
  if (latest === undefined) return attempts.length > 0 ? 'Started' : 'To do';
  return `${latest.right} of ${latest.total}${scores.length > 1 ? `, try ${scores.length}` : ''}`;
}
