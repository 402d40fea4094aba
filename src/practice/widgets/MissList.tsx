import type { Course } from '../../progress/course.ts';
import type { Question } from '../question.ts';
import StepLink from './StepLink.tsx';
import Text from './Text.tsx';

/** A checkpoint's question has a topic, because its text may only point at a diagram. */
type Miss = Pick<Question, 'key' | 'step' | 'ask' | 'context'> & { readonly topic?: string };

/** Leaves out the answers, since review will ask again. */
export default function MissList({ course, missed }: { course: Course; missed: readonly Miss[] }) {
  return (
    <>
      <ul class="q-marked" data-mark="wrong">
        {missed.map(({ ask, context = '', key, step, topic }) => (
          <li key={key}>
            <Text text={topic ?? `${context} ${ask}`} />
            <StepLink course={course} step={step} />
          </li>
        ))}
      </ul>
      <p class="q-aside print:hidden">Your browser’s Back button returns you here.</p>
    </>
  );
}
