import type { IMarker, Terminal } from '@xterm/xterm';

export interface SpaceListener {
  /** An editor or a pager has opened or closed. */
  readonly onEditing: (isEditing: boolean) => void;
  /** The height in pixels of a finished command with its output, or 0 when one starts. */
  readonly onOutputHeight: (height: number) => void;
}

/** bash turns this mode on before each prompt, and off when the line is entered. */
const BRACKETED_PASTE = 2004;
/** The command's own line, which may have wrapped once, and the next prompt. */
const ROWS_AROUND_OUTPUT = 3;

/** Reports when the terminal could use more room. */
export function watchSpaceNeeds(terminal: Terminal, listener: SpaceListener): void {
  let start: IMarker | undefined;
  const onPasteMode = (final: 'h' | 'l', act: () => void): void => {
    terminal.parser.registerCsiHandler({ prefix: '?', final }, ([mode]) => {
      if (mode === BRACKETED_PASTE && terminal.buffer.active.type === 'normal') act();
      return false;
    });
  };
  onPasteMode('l', () => {
    start?.dispose();
    start = terminal.registerMarker();
    listener.onOutputHeight(0);
  });
  onPasteMode('h', () => {
    if (start === undefined) return;
    const { baseY, cursorY } = terminal.buffer.active;
    const screen = terminal.element!.querySelector<HTMLElement>('.xterm-screen')!;
    const rows = baseY + cursorY - start.line + ROWS_AROUND_OUTPUT;
    listener.onOutputHeight((rows * screen.offsetHeight) / terminal.rows);
    start.dispose();
    start = undefined;
  });

  let wasEditing = false;
  terminal.onWriteParsed(() => {
    const { active } = terminal.buffer;
    // `watch` fills the screen too, but it's meant to be seen together with the diagram.
    const isWatch = active.getLine(0)?.translateToString().startsWith('Every ') === true;
    const isEditing = active.type === 'alternate' && !isWatch;
    if (isEditing !== wasEditing) listener.onEditing(isEditing);
    wasEditing = isEditing;
  });
}
