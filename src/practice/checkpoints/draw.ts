import { shuffle } from '../../questions/option-order.ts';
import { isInPart, slugOfStep, type CoursePart } from '../../progress/course.ts';
import { failures } from '../diagnosis/failures.ts';
import { diagnosisFormat } from '../../progress/practice/history.ts';
import type { Question } from '../question.ts';
import { readValue } from '../../progress/practice/stored-format.ts';
import type { Attempt } from '../../progress/practice/checkpoint-attempts.ts';
import { checkpointQuestions } from '../pool.ts';

export const QUESTION_COUNT = 8;
const DIAGRAM_COUNT = 2;

/** Prefers what earlier attempts didn't have, then the chapters that this one doesn't have yet. */
export function drawAttempt(
  part: CoursePart,
  earlier: readonly Attempt[],
  seed: string,
): Pick<Attempt, 'questions' | 'cause'> {
  const seen = earlier.flatMap(({ cause, questions }) => [...questions, cause]);
  // The previous attempt outweighs all the others, so that no retake repeats it.
  const timesSeen = (id: string): number =>
    earlier.at(-1)?.questions.includes(id) ? seen.length : seen.filter((one) => one === id).length;
  const tries = (id: string): number => readValue(diagnosisFormat, id)?.length ?? 0;
  const pool = shuffle(
    checkpointQuestions.filter(({ step }) => isInPart(part, step)),
    seed,
  );
  const drawn: Question[] = [];
  const fromChapter = ({ step }: Question): number =>
    drawn.filter((one) => slugOfStep(one.step) === slugOfStep(step)).length;
  while (drawn.length < QUESTION_COUNT) {
    const needsDiagram = drawn.length < DIAGRAM_COUNT;
    const [next] = pool
      .filter((one) => !drawn.includes(one) && (one.figure !== undefined) === needsDiagram)
      .toSorted((a, b) => timesSeen(a.key) - timesSeen(b.key) || fromChapter(a) - fromChapter(b));
    drawn.push(next!);
  }
  const causes = failures
    .filter(({ cause }) => isInPart(part, cause.step) && cause.id !== earlier.at(-1)?.cause)
    .map(({ cause }) => cause.id);
  return {
    questions: shuffle(drawn, `order ${seed}`).map(({ key }) => key),
    cause: shuffle(causes, seed).toSorted((a, b) => tries(a) - tries(b))[0]!,
  };
}
