/**
 * Detects `~.` at the start of a line, which disconnects a hung session. `~~` sends one tilde.
 * OpenSSH's other escapes (`~^Z`, `~#`, `~?` …) are passed through unchanged.
 */
export class EscapeFilter {
  #isLineStart = true;
  #hasTilde = false;

  /** Returns the text to send, and whether to disconnect. */
  filter(text: string): { readonly send: string; readonly isOver: boolean } {
    let send = '';
    for (const key of text) {
      if (this.#hasTilde) {
        this.#hasTilde = false;
        if (key === '.') return { send, isOver: true };
        if (key !== '~') send += '~';
      } else if (key === '~' && this.#isLineStart) {
        this.#hasTilde = true;
        continue;
      }
      send += key;
      this.#isLineStart = key === '\r' || key === '\n';
    }
    return { send, isOver: false };
  }
}
