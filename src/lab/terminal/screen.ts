/*
 * Sets up xterm.js with the site's theme and keyboard handling. It's the page's largest download,
 * so it's loaded when the first terminal is shown.
 */
import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import type { TerminalFeed } from '../session/terminal/terminal-feed.ts';
import type { LabSession } from '../session/lab-session.ts';
import { autoFit, scrollToEnd, type TerminalSize } from './columns.ts';
import { helpId } from '../session/terminal/ids.ts';
import { preventFocusTrap } from './prevent-focus-trap.ts';
import { LineWrapper } from './line-wrapper.ts';
import { bracketFullScreenPastes } from './paste.ts';
import { watchSpaceNeeds, type SpaceListener } from './space-needs.ts';
import { readScreenKeyboard } from './screen-keyboard.ts';
import { onThemeChange, readTheme } from './theme.ts';
import { scrollByTouch } from './touch-scroll.ts';

export interface ScreenOptions extends SpaceListener {
  readonly name: string;
  readonly isReaderMode: boolean;
  readonly feed: TerminalFeed;
  readonly session: LabSession;
  readonly onType: (text: string) => void;
  readonly onResize: (columns: number, rows: number) => void;
}

export interface Screen {
  setReaderMode(isOn: boolean): void;
  /** Scrolls back down to the prompt. */
  showEnd(): void;
  close(): void;
}

const SCROLLBACK_LINES = 5_000;
/** Below this width, the normal font size would fit fewer than 50 columns. */
const SMALL_BELOW_PX = 480;

/** Splits the work over three event loop tasks to keep the page responsive. */
export async function openScreen(element: HTMLElement, options: ScreenOptions): Promise<Screen> {
  const terminal = new Terminal({
    fontFamily: '"JetBrains Mono Variable", ui-monospace, monospace',
    fontSize: element.clientWidth < SMALL_BELOW_PX ? 12 : 13,
    lineHeight: 1.1,
    scrollback: SCROLLBACK_LINES,
    cursorBlink: false,
    minimumContrastRatio: 4.5,
    theme: readTheme(element),
  });
  const fit = new FitAddon();
  terminal.loadAddon(fit);
  await nextTask();
  const container = document.createElement('div');
  container.className = 'q-paper';
  container.translate = false;
  element.append(container);
  terminal.open(container);
  terminal.textarea?.setAttribute('aria-label', `Terminal of ${options.name}`);
  terminal.textarea?.setAttribute('aria-describedby', helpId(options.name));
  terminal.onData(options.onType);
  // xterm.js keeps its hidden text field where the cursor last moved. After a shrink, that can be
  // below the window, and the browser would scroll the page to it on the next key.
  terminal.onResize(() => Object.assign(terminal.textarea!.style, { top: '0', left: '0' }));
  let { isReaderMode } = options;
  // Its live region interrupts every other announcement, so speech/ speaks ordinary output.
  const applyReaderMode = (): void => {
    terminal.options.screenReaderMode = isReaderMode && terminal.buffer.active.type === 'alternate';
  };
  terminal.buffer.onBufferChange(applyReaderMode);
  preventFocusTrap(terminal);
  bracketFullScreenPastes(terminal, container);
  const stopKeyboard = readScreenKeyboard(terminal, container, options);
  scrollByTouch(container, terminal);
  watchSpaceNeeds(terminal, options);
  await nextTask();
  const wrapper = new LineWrapper();
  let reported: TerminalSize | undefined;
  const stopFitting = autoFit(element, terminal, fit, (size) => {
    const { columns, rows, wrapColumns } = size;
    wrapper.width = wrapColumns;
    wrapper.foldsTables = size.isNarrow;
    if (columns !== reported?.columns || rows !== reported.rows) options.onResize(columns, rows);
    reported = size;
  });
  const detach = options.feed.attach((text, done) => terminal.write(wrapper.write(text), done));
  options.feed.readScreen = () => readRows(terminal);
  options.feed.terminal.value = terminal;
  const stopThemes = onThemeChange(() => (terminal.options.theme = readTheme(element)));
  return {
    setReaderMode(isOn) {
      isReaderMode = isOn;
      applyReaderMode();
    },
    showEnd() {
      scrollToEnd(terminal);
    },
    close() {
      stopKeyboard();
      stopFitting();
      stopThemes();
      detach();
      terminal.dispose();
    },
  };
}

function readRows({ buffer: { active }, rows }: Terminal): string {
  const read = (row: number) => active.getLine(active.baseY + row)?.translateToString(true);
  return Array.from({ length: rows }, (_, row) => read(row))
    .join('\n')
    .trimEnd();
}

function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve);
  });
}
