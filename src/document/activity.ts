/* What a lab tells its chapter, so that predictions know when their experiment has run. */

/** How a command ended. A fault has no outcome. */
export interface CommandExit {
  readonly code: number;
  readonly output: string;
}

export type LabActivity =
  /** The command or fault of a Run or Do it button has finished. */
  | { readonly type: 'button'; readonly source: Element; readonly outcome?: CommandExit }
  /** A command line has ended, or a fault was injected, however it was started. */
  | { readonly type: 'action'; readonly text: string; readonly outcome?: CommandExit }
  /** A step has passed after something that the reader typed or solved. */
  | { readonly type: 'step'; readonly id: string };

const EVENT = 'quorate:activity';

export function reportActivity(activity: LabActivity): void {
  document.dispatchEvent(new CustomEvent(EVENT, { detail: activity }));
}

export function onActivity(listener: (activity: LabActivity) => void): void {
  document.addEventListener(EVENT, (event) => listener((event as CustomEvent<LabActivity>).detail));
}
