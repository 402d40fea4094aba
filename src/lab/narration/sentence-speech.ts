import { formatSentence, type Sentence } from './model/sentence.ts';

/** A sentence is spoken once it has lasted this long, and the handle has rested as long. */
export const SETTLE_MS = 1_200;
/** The same for one that was spoken since the reader last acted, as in a crash loop. */
export const REPEAT_SETTLE_MS = 15_000;

function meaningOf(sentence: Sentence | undefined): string {
  return sentence ? (sentence.gist ?? formatSentence(sentence)) : '';
}

/** Decides when a screen reader hears the sentence. */
export class SentenceSpeech {
  readonly #speak: (text: string) => void;
  readonly #heard = new Set<string>();
  #known: Sentence | undefined;
  #latest: Sentence | undefined;
  #lookBackUs: number | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(speak: (text: string) => void) {
    this.#speak = speak;
  }

  /** Takes a sentence as known without speaking it, as after a boot or an Undo. */
  reset(sentence: Sentence | undefined): void {
    clearTimeout(this.#timer);
    this.#known = this.#latest = sentence;
    this.#heard.clear();
  }

  /** Takes other words for the same state. They're spoken only if that state hasn't been yet. */
  reword(sentence: Sentence | undefined): void {
    const isKnown = meaningOf(this.#latest) === meaningOf(this.#known);
    if (isKnown && this.#known && sentence) this.#known = this.#latest = sentence;
  }

  handleAction(): void {
    this.#heard.clear();
  }

  update(sentence: Sentence | undefined, lookBackUs?: number): void {
    const meaning = meaningOf(sentence);
    const hasMoved = lookBackUs !== this.#lookBackUs;
    const isSame = meaning === meaningOf(this.#latest);
    [this.#latest, this.#lookBackUs] = [sentence, lookBackUs];
    if (hasMoved) this.handleAction();
    else if (isSame) return;
    clearTimeout(this.#timer);
    if (!sentence || meaning === meaningOf(this.#known)) return;
    this.#timer = setTimeout(
      () => this.#settle(),
      this.#heard.has(meaning) ? REPEAT_SETTLE_MS : SETTLE_MS,
    );
  }

  #settle(): void {
    const sentence = this.#latest!;
    // That all is well is only news if it wasn't.
    const wasWell = !this.#known || (this.#known.tone === 'good' && !this.#known.place);
    this.#known = sentence;
    if (sentence.isIdle && wasWell && this.#lookBackUs === undefined) return;
    this.#heard.add(meaningOf(sentence));
    this.#speak(formatSentence(sentence));
  }
}
