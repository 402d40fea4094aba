import {
  charge,
  COST,
  formatRfc3339,
  Stream,
  unmetered,
  type StreamError,
  type Task,
} from '../../kernel/index.ts';
import { parentPath, type Machine } from '../../machine/index.ts';
import type { OutputListener } from './container-io.ts';

/** The kubelet's `containerLogMaxSize`, in characters. */
export const LOG_MAX = 10 * 1_024 * 1_024;

/** containerd's `max_container_log_line_size`, in characters. */
const LINE_MAX = 16_384;

/**
 * Writes a container's output to a file in CRI log format:
 *
 *     2026-11-02T08:00:01.034567000Z stderr F ready to serve client requests
 *
 * Rotation is simplified: a full log is renamed to `<name>.1`, replacing the previous one.
 */
export class CriLogStream extends Stream {
  readonly #machine: Machine;
  readonly #path: string;
  readonly #name: 'stdout' | 'stderr';
  readonly #follow: OutputListener;
  #partial = '';

  constructor(machine: Machine, path: string, name: 'stdout' | 'stderr', follow: OutputListener) {
    super();
    this.#machine = machine;
    this.#path = path;
    this.#name = name;
    this.#follow = follow;
    machine.files.makeDirectory(parentPath(path), true);
    if (!machine.files.isFile(path)) machine.files.write(path, '', 0o640);
  }

  override *write(text: string): Task<StreamError | undefined> {
    this.#follow(text, this.#name);
    const lines = (this.#partial + text).split('\n');
    this.#partial = lines.pop()!;
    if (lines.length > 0) this.#append(lines, 'F');
    if (this.#partial.length >= LINE_MAX) this.#flush();
    return undefined;
  }

  protected override closed(): void {
    this.#flush();
  }

  #flush(): void {
    if (this.#partial !== '') this.#append([this.#partial], 'P');
    this.#partial = '';
  }

  #append(lines: readonly string[], tag: 'F' | 'P'): void {
    const { files, kernel } = this.#machine;
    const time = formatRfc3339(kernel.wallUs, 6).replace('Z', '000Z');
    const text = lines.map((line) => `${time} ${this.#name} ${tag} ${line}\n`).join('');
    // Bypass the lab's file size limits. Log rotation already keeps these files bounded.
    unmetered(() => {
      if (files.size(this.#path) > LOG_MAX) files.rename(this.#path, `${this.#path}.1`);
      files.append(this.#path, text);
    });
    charge(3 + text.length * COST.copy);
  }
}
