/**
 * The shell's line editor, equivalent to GNU readline.
 *
 * It reads raw keys from a terminal and draws the prompt and the line, handling wrapping and wide
 * characters. `buffer.ts` stores the line as character clusters, `cells.ts` lays them out for the
 * terminal's width, and `display.ts` redraws what changed. `keys.ts` decodes input into key names,
 * which `bindings.ts` maps to actions. Nothing here sleeps, so typing takes no virtual time.
 *
 * Not modelled: vi mode, numeric arguments, undo, macros, inputrc and the history file.
 *
 * Sources: readline(3), and the terminal output of bash 5.2 for each key.
 */
export { LineEditor, type EditResult } from './editor.ts';
export { History } from './history.ts';
export {
  formatColumns,
  type Candidate,
  type Completer,
  type CompletionResult,
} from './completion.ts';
