import { load } from '../../ui/loading/report.ts';
import { setText } from '../../ui/translation/original-text.ts';
import { fields } from '../values/fields.ts';
import { hasCredential } from './stored-run.ts';

const NOT_STORED = 'This looks like a token or a key, so it isn’t stored. A reload will clear it.';
const ROWS_MIN = 3;
const ROWS_MAX = 12;

export interface Place {
  /** Its section's. */
  readonly anchor: string;
  /** Where the run keeps its text. */
  readonly key: string;
}

/** One field on the page. Several may show the same text. */
export class FieldView {
  readonly variable: string;
  readonly place: Place;
  readonly element: HTMLElement;
  readonly #input: HTMLInputElement | HTMLTextAreaElement;
  #error = '';

  constructor(element: HTMLElement, place: Place, onInput: (text: string) => void) {
    const input = element.querySelector<HTMLInputElement | HTMLTextAreaElement>('input, textarea')!;
    this.element = element;
    this.place = place;
    this.variable = element.dataset['field']!;
    this.#input = input;
    input.disabled = false;
    input.addEventListener('input', () => onInput(this.#read()));
    input.addEventListener('change', () => {
      if (this.#error !== '') void speak(this.#error);
    });
  }

  /** @param notice why it's empty */
  show(text = '', error = '', notice = ''): void {
    const input = this.#input;
    if (input instanceof HTMLTextAreaElement) {
      input.rows = Math.min(ROWS_MAX, Math.max(ROWS_MIN, text.split('\n').length));
    }
    if (isCheckbox(input)) input.checked = text !== '';
    else if (input.value !== text) input.value = text;
    this.#error = error;
    input.setAttribute('aria-invalid', String(error !== ''));
    const isCredential = hasCredential(text);
    this.element.classList.toggle('has-credential', isCredential);
    const isDropped = isCredential && fields[this.variable]!.lifetime !== 'secret';
    const message = error || (isDropped ? NOT_STORED : notice);
    setText(this.element.querySelector('.q-field-error')!, message);
  }

  /** Puts an element after the paragraph that says where the value comes from. */
  addBelow(element: HTMLElement): void {
    this.element.nextElementSibling!.after(element);
  }

  focus(): void {
    const fold = this.element.closest('details');
    if (fold) fold.open = true;
    this.element.scrollIntoView({ block: 'center' });
    this.#input.focus({ preventScroll: true });
  }

  #read(): string {
    const input = this.#input;
    if (!isCheckbox(input)) return input.value;
    return input.checked ? 'yes' : '';
  }
}

/** The announcer shares a chunk with Preact, which would take the page over its size limit. */
async function speak(error: string): Promise<void> {
  const announcer = await load('Support for screen readers', import('../../ui/announce.ts'));
  announcer?.announce(error, 'reply');
}

function isCheckbox(input: HTMLElement): input is HTMLInputElement & { type: 'checkbox' } {
  return input.getAttribute('type') === 'checkbox';
}
