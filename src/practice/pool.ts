import type { Question } from './question.ts';
import type { CheckpointQuestion } from '../../content/checkpoint-question.ts';

export type PoolQuestion = Question & Pick<CheckpointQuestion, 'topic' | 'source'>;

const files = import.meta.glob<readonly CheckpointQuestion[]>('../../content/**/*.questions.ts', {
  eager: true,
  import: 'questions',
});

/** A question belongs to the checkpoint of the part that teaches it. */
export const checkpointQuestions: readonly PoolQuestion[] = Object.values(files)
  .flat()
  .map(({ id, ordered, ...question }) => ({
    ...question,
    key: id,
    right: question.options.findIndex(({ right }) => right),
    order: ordered && [...question.options.keys()],
  }));
