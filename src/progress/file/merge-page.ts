import type { QuizQuestion } from '../outline.ts';
import type { PageProgress } from '../progress-data.ts';

/** Merges local and imported answers for a page, so that the score is no lower than in either. */
export function mergePage(
  local: PageProgress,
  imported: PageProgress,
  questions: readonly QuizQuestion[],
): PageProgress {
  const answers = new Map(Object.entries(local.answers));
  for (const [name, theirs] of Object.entries(imported.answers)) {
    const ours = answers.get(name);
    const question = questions.find((one) => one.name === name);
    answers.set(name, ours === undefined ? theirs : mergeAnswers(ours, theirs, question));
  }
  const seen = new Set([local, imported].flatMap(listSeen));
  return {
    answers: Object.fromEntries(answers),
    pending: union(local.pending, imported.pending).filter((name) => !seen.has(name)),
    revealed: union(local.revealed, imported.revealed),
  };
}

export function union(a: readonly string[], b: readonly string[]): string[] {
  return [...new Set([...a, ...b])];
}

/**
 * Merges the answers to one question. If they can't be graded, as for a prediction, the local ones
 * win.
 */
function mergeAnswers(
  ours: readonly string[],
  theirs: readonly string[],
  question: QuizQuestion | undefined,
): readonly string[] {
  if (question === undefined) return ours;
  const { options, right } = question;
  const local = ours.filter((text) => options.includes(text));
  const imported = theirs.filter((text) => options.includes(text));
  if (imported.length === 0) return ours;
  if (local.length === 0) return imported;
  const better = (at: number): string =>
    imported.at(at) === options[right] ? options[right]! : local.at(at)!;
  return union([better(0)], [better(-1)]);
}

/** The questions whose answer the reader has been shown. */
function listSeen({ answers, pending, revealed }: PageProgress): string[] {
  const waiting = new Set(pending);
  return [...Object.keys(answers).filter((name) => !waiting.has(name)), ...revealed];
}
