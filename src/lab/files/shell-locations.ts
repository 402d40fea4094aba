import type { FileLocation } from '../../../labs/host/protocol/files.ts';
import { HOME } from './paths.ts';

/** bash turns bracketed paste on before each prompt, and off when the line is entered. */
const PASTE_MODE = '\x1b[?2004';

/** Reads each terminal's host and working directory from its prompt, which also follows ssh. */
export class ShellLocations {
  readonly #locations = new Map<string, FileLocation>();
  readonly #atPrompt = new Map<string, boolean>();

  readonly onOutput = (terminal: string, text: string): void => {
    const last = text.lastIndexOf(PASTE_MODE);
    if (last < 0) return;
    this.#atPrompt.set(terminal, text[last + PASTE_MODE.length] === 'h');
    const start = text.lastIndexOf(`${PASTE_MODE}h`);
    const prompt = start < 0 ? '' : text.slice(start + PASTE_MODE.length + 1);
    const [, machine, path] = /^\w+@([\w.-]+):([~/].*?)# /.exec(prompt) ?? [];
    if (machine && path) this.#locations.set(terminal, { machine, path: path.replace(/^~/, HOME) });
  };

  isAtPrompt(terminal: string): boolean {
    return this.#atPrompt.get(terminal) === true;
  }

  /** Falls back to a home directory if the shell isn't on one of the hosts, as in a container. */
  locate(terminal: string, hosts: readonly string[]): FileLocation {
    const location = this.#locations.get(terminal);
    if (location !== undefined && hosts.includes(location.machine)) return location;
    return { machine: hosts.includes(terminal) ? terminal : (hosts[0] ?? terminal), path: HOME };
  }
}
