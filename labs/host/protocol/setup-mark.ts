/*
 * A setup starts and ends by typing a comment that names its step. As ordinary inputs, they tell a
 * replay which commands weren't the reader's work.
 */
import type { RecordedInput } from './protocol.ts';

export interface SetupMark {
  readonly step: string;
  readonly isEnd: boolean;
}

const MARK = /# (Setting up|Ready for) the step '([\w-]+)'\r/;

/** As a terminal echoes it, or in a code span. One that's still being edited is left alone. */
const SHOWN_MARK = /# (Setting up|Ready for) the step '([\w-]+)'(?=\r\n|`)/g;

export function formatSetupMark({ isEnd, step }: SetupMark): string {
  return `# ${isEnd ? 'Ready for' : 'Setting up'} the step '${step}'`;
}

export function parseSetupMark(keys: string): SetupMark | undefined {
  const [, verb, step] = MARK.exec(keys) ?? [];
  return step === undefined ? undefined : { step, isEnd: verb === 'Ready for' };
}

/** Gives the marks in a text their steps' titles, for display. Records keep the id. */
export function nameSetupMarks(
  text: string,
  steps: readonly { readonly id: string; readonly title: string }[],
): string {
  return text.replaceAll(SHOWN_MARK, (mark, verb: string, step: string) => {
    const title = steps.find(({ id }) => id === step)?.title.replaceAll('`', '');
    return title === undefined ? mark : `# ${verb} the step “${title}”`;
  });
}

/** The indexes of the inputs that follow a setup's first mark, up to its last. */
export function findSetupInputs(record: readonly RecordedInput[]): Set<number> {
  const indexes = new Set<number>();
  let start: number | undefined;
  for (const [at, { input }] of record.entries()) {
    const mark = input.type === 'type' ? parseSetupMark(input.text) : undefined;
    if (mark?.isEnd) for (let one = at; one > (start ?? at); one--) indexes.add(one);
    if (mark) start = mark.isEnd ? undefined : at;
  }
  return indexes;
}
