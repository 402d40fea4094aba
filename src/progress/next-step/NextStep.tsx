import { useEffect } from 'preact/hooks';
import { linkTo } from '../../link-to.ts';
import { useCourse, useProgress } from '../hooks.ts';
import { BACK_TO_PATH, findCurrentPath } from '../path/current-path.ts';
import { recommend, type Finished, type Recommendation } from './recommend.ts';

export default function NextStep({ after }: { after: Finished }) {
  const course = useCourse();
  useProgress();
  return course ? <NextStepCard {...recommend(course, after)} /> : null;
}

export function NextStepCard(recommended: Recommendation) {
  // The build draws this too.
  const own = typeof window === 'object' ? findCurrentPath() : undefined;
  const { path, reason, title } = own
    ? { ...own, path: own.url, reason: BACK_TO_PATH }
    : recommended;
  const href = linkTo(path);
  useEffect(() => pointFrameAt(href, title), [href]);
  return (
    <nav class="q-next-step not-content print:hidden" aria-label="Recommended next">
      <span>Recommended next</span>
      <a href={href}>{title}</a>
      <span>{reason}</span>
    </nav>
  );
}

/** The frame's last button mustn't lead somewhere else: see chapter/frame/draw-frame.ts. */
export function pointFrameAt(href: string, title: string): void {
  const link = document.querySelector('.q-frame-onward');
  if (link === null) return;
  Object.assign(link, { href, title });
  for (const { dataset } of document.querySelectorAll<HTMLElement>('[data-next-href]'))
    Object.assign(dataset, { nextHref: href, nextLabel: title });
}
