import { isFromTeam } from '../../curriculum/chapters.ts';
import type { PageQuestion } from '../../progress/questions/page-question.ts';
import type { Question } from '../question.ts';

export function toReviewQuestion(slug: string, question: PageQuestion): Question {
  const { stored, isPrediction, heading, context, ask, options, order } = question;
  // Answers are stored under `location.pathname`, which is percent-encoded.
  const page = encodeURI(`/${slug}/`);
  return {
    key: page + stored.name,
    step: heading === undefined ? `/${slug}/` : `/${slug}/#${heading}`,
    context,
    ask,
    options,
    right: stored.right,
    // A team's options may refer to each other, so they keep their order.
    order: isFromTeam(slug) ? [...options.keys()] : order,
    stored: { page, name: stored.name, options: stored.options, isPrediction },
  };
}
