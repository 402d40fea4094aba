import { linkTo } from '../../link-to.ts';
import type { Course } from '../course.ts';
import { useCourse } from '../hooks.ts';

interface Props {
  slugs: readonly string[];
  /** The build passes it, and the browser loads it. */
  course?: Course;
}

/** The chapters to do before an incident. */
export default function Assumes({ slugs, course: given }: Props) {
  const course = useCourse() ?? given;
  if (course === undefined || slugs.length === 0) return null;
  const chapters = course.parts.flatMap((part) => part.chapters);
  return (
    <p class="q-assumes" data-pagefind-ignore>
      Assumes you know: <a href={linkTo('/essentials/')}>Essentials</a>
      {chapters
        .filter(({ slug }) => slugs.includes(slug))
        .map(({ label, slug }) => (
          <span key={slug}>
            {' · '}
            <a href={linkTo(`/${slug}/`)}>{label}</a>
          </span>
        ))}
    </p>
  );
}
