const VI_SAVE = '\u001b:wq\r';
const VI_QUIT = '\u001b:q!\r';

/** Editors save first, so that the reader's work isn't lost. */
const KEYS_BY_PROGRAM = new Map([
  ['ssh', ['\r~.']],
  ['nano', ['\u0018', 'y', '\r']],
  ['vi', [VI_SAVE]],
  ['vim', [VI_SAVE]],
  ['man', ['q']],
  ['less', ['q']],
  ['top', ['q']],
]);

/** Ctrl-C, then Ctrl-\. What ignores both is vi, started by a command such as `kubectl edit`. */
const FALLBACK_KEYS = ['\u0003', '\u001c', VI_QUIT];

/**
 * The keys to press to get out of a terminal's foreground program.
 *
 * @param attempt counted from 1; each attempt tries other keys
 */
export function exitKeysOf(commandLine: string, attempt: number): string {
  const name = commandLine.split(' ')[0]!.replace(/^.*\//, '');
  const keys = [...(KEYS_BY_PROGRAM.get(name) ?? []), ...FALLBACK_KEYS];
  return keys[(attempt - 1) % keys.length]!;
}
