/* Keeps a figure that has no actions below its text. */
import type { Outcome, Stage } from './deck.ts';

const PX_PER_REM = 16;

export class StillStage implements Stage {
  readonly #figure: HTMLElement;
  readonly #place: HTMLElement;

  constructor(figure: HTMLElement, place: HTMLElement) {
    this.#figure = figure;
    this.#place = place;
    // At its own size, the drawing's 12 px text is 0.75rem, and leaves the most room for the text.
    const widths = [...figure.querySelectorAll('svg')].map((one) => one.viewBox.baseVal.width);
    figure.style.maxWidth = `${Math.max(...widths) / PX_PER_REM}rem`;
  }

  async prepare(): Promise<void> {}

  async run(): Promise<Outcome> {
    return [];
  }

  async rewind(): Promise<void> {}

  show(): void {
    document.documentElement.toggleAttribute('data-has-still', true);
    if (this.#figure.parentElement !== this.#place) this.#place.replaceChildren(this.#figure);
  }
}
