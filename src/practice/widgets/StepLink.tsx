import { linkTo } from '../../link-to.ts';
import { findChapter, slugOfStep, type Course } from '../../progress/course.ts';

/** A link to the heading that teaches something. */
export default function StepLink({ course, step }: { course: Course; step: string }) {
  const chapter = findChapter(course, slugOfStep(step));
  const heading = chapter?.headings[step.split('#')[1] ?? ''];
  return (
    <span class="q-step-link">
      Taught in <a href={linkTo(step)}>{heading ?? chapter?.title ?? 'this page'}</a>
      {heading && ` (${chapter.title})`}
    </span>
  );
}
