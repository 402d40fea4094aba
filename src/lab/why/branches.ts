import type { WhyCause, WhyLink } from '../../../labs/host/protocol/protocol.ts';

type Lesson = NonNullable<WhyLink['lesson']>;

const LESSONS_MAX = 2;

/** Links come depth first. This introduces one that doesn't explain the link before it. */
export function describeFork({ parent }: WhyLink, at: number): string | undefined {
  if ((parent ?? -1) === at - 1) return undefined;
  return parent === undefined ? 'Another problem' : `Another reason for ${parent + 1}`;
}

/** In the order that they happened. */
export function listCauses(links: readonly WhyLink[]): WhyCause[] {
  return links.flatMap(({ causes = [] }) => causes).sort((a, b) => a.atUs - b.atUs);
}

/** The last lesson on each branch. */
export function listLessons(links: readonly WhyLink[]): Lesson[] {
  const lastLesson = (link: WhyLink | undefined): Lesson | undefined =>
    link && (link.lesson ?? lastLesson(links[link.parent ?? -1]));
  return links
    .filter((_, at) => !links.some(({ parent }) => parent === at))
    .flatMap((end) => lastLesson(end) ?? [])
    .filter(({ url }, at, all) => all.findIndex((one) => one.url === url) === at)
    .slice(0, LESSONS_MAX);
}
