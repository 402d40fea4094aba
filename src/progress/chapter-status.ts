import { readStoredJson } from '../storage/stored.ts';
import type { ChapterOutline } from './outline.ts';
import { scoreQuiz, type QuizScore } from './quiz-score.ts';
import { countSteps, groupLabs, isComplete, type ProgressCount } from './status.ts';

export interface ChapterStatus {
  /** The guided steps of each lab. */
  readonly labs: readonly ProgressCount[];
  readonly yourTurn: ProgressCount;
  readonly quiz: QuizScore;
}

/** `base` is the site's base path without a trailing slash. */
export function readChapterStatus(chapter: ChapterOutline, base: string): ChapterStatus {
  const answers = Object(readStoredJson(`quorate:answers:1:${base}${chapter.page.slice(0, -1)}`));
  return {
    labs: groupLabs(chapter.labs)
      .map((labs) => countSteps(labs, 'guided'))
      .filter(({ total }) => total > 0),
    yourTurn: countSteps(chapter.labs, 'unguided'),
    quiz: scoreQuiz(chapter.questions, (name) => answers[name]),
  };
}

/**
 * The counts for a chapter's labs, "Your turn" steps and quiz. The chapter is considered finished
 * once the first count is complete.
 */
function partsOf({ labs, yourTurn, quiz }: ChapterStatus): ProgressCount[] {
  const parts = [...labs, yourTurn, { done: quiz.answered, total: quiz.questions }];
  return parts.filter(({ total }) => total > 0);
}

export function isStarted(status: ChapterStatus): boolean {
  return partsOf(status).some(({ done }) => done > 0);
}

/**
 * The index of the chapter to continue with, or -1 if all are finished. Readers skip chapters and
 * quizzes, so the search starts at the furthest chapter they've started, and only then goes back to
 * earlier ones.
 */
export function findNextChapter(chapters: readonly ChapterStatus[]): number {
  const furthest = chapters.findLastIndex(isStarted);
  const isOpen = (status: ChapterStatus): boolean => !partsOf(status).slice(0, 1).every(isComplete);
  const candidates = [
    chapters.findIndex((status, at) => at >= furthest && isOpen(status)),
    chapters.findIndex(isOpen),
    chapters.findIndex((status) => !partsOf(status).every(isComplete)),
  ];
  return candidates.find((at) => at !== -1) ?? -1;
}
