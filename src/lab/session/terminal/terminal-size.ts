import { computed, signal, type ReadonlySignal } from '@preact/signals';

/** How much of the diagram's room the terminal takes. */
export class TerminalSize {
  /** The height in pixels that the latest command's output needs, or 0. */
  readonly outputHeight = signal(0);
  /** Set by each command, and cleared when the reader chooses one of the diagram's views. */
  readonly isInUse = signal(false);
  readonly mode = computed(() => {
    if (this.#isMaximized.value || this.#isEditing.value) return 'maximized';
    if (this.outputHeight.value > 0) return 'grown';
    return this.#isCrowded.value && !this.isInUse.value ? 'idle' : undefined;
  });
  readonly #isMaximized = signal(false);
  readonly #isEditing = signal(false);
  readonly #isCrowded: ReadonlySignal<boolean>;

  /** A crowded diagram takes some of the terminal's room while the terminal isn't in use. */
  constructor(isCrowded: ReadonlySignal<boolean>) {
    this.#isCrowded = isCrowded;
  }

  toggle(): void {
    if (this.mode.peek() === 'maximized') this.restore();
    else this.#isMaximized.value = true;
  }

  /** An editor or a pager maximizes the terminal for as long as it's open. */
  setEditing(isEditing: boolean): void {
    this.#isEditing.value = isEditing;
  }

  /** Gives back the room that long output took. */
  shrink(): void {
    this.outputHeight.value = 0;
  }

  /** Brings the whole diagram back. */
  restore(): void {
    this.#isMaximized.value = this.#isEditing.value = false;
    this.shrink();
  }
}
