/* Shows the operator's values in an Expressive Code block, and guards its Copy button. */
import { setText } from '../../ui/translation/original-text.ts';
import { fields, type Entries } from '../values/fields.ts';
import { fillBlock, fillLines, listLacking, quoteValues, type Line } from '../values/fill.ts';
import { nameHosts, type Surroundings } from '../values/name-hosts.ts';

export interface Block {
  /** Its section's. */
  readonly anchor: string;
  readonly heading: string;
  readonly title: string;
  readonly code: string;
}

export class BlockView {
  readonly block: Block;
  readonly #figure: HTMLElement;
  readonly #highlighted: readonly Element[];
  readonly #notice = document.createElement('button');
  #lacking: readonly string[] = [];
  #shown = '';

  constructor(figure: HTMLElement, block: Block, goToField: (variable: string) => void) {
    this.#figure = figure;
    this.block = block;
    this.#highlighted = [...figure.querySelectorAll('.ec-line')];
    this.#notice.type = 'button';
    this.#notice.className = 'q-lacking';
    this.#notice.hidden = true;
    this.#notice.addEventListener('click', () => goToField(this.#lacking[0]!));
    figure.append(this.#notice);
  }

  /** The values that it still needs. */
  get lacking(): readonly string[] {
    return this.#lacking;
  }

  show(entries: Entries, surroundings: Surroundings): void {
    const figure = this.#figure;
    const { code, heading, title } = this.block;
    const words = quoteValues(entries.values);
    this.#lacking = listLacking(code, entries);
    const [lacking] = this.#lacking;
    const hosts = nameHosts(title, entries.values, surroundings);
    setText(figure.querySelector('.title')!, hosts);

    const filled = fillBlock(code, words);
    if (filled !== this.#shown) {
      const lines = fillLines(code, words).map((line) => this.#renderLine(line));
      figure.querySelector('code')!.replaceChildren(...lines);
      this.#shown = filled;
    }

    const copy = figure.querySelector<HTMLButtonElement>('.copy button')!;
    copy.dataset['code'] = lacking === undefined ? filled.trimEnd() : '';
    copy.setAttribute('aria-label', `Copy to clipboard: ${heading}. ${hosts}`);
    copy.disabled = lacking !== undefined;
    this.#notice.hidden = lacking === undefined;
    if (lacking === undefined) return;
    const verb = lacking in entries.errors ? 'Correct' : verbFor(lacking);
    setText(this.#notice, `Not ready to copy. ${verb} ${lacking} first.`);
  }

  #renderLine({ source, text, variable }: Line): Element {
    if (variable === undefined) return this.#highlighted[source!]!;
    const value = text.slice(variable.length + 1);
    const isHidden = fields[variable]!.lifetime === 'secret' && value !== '';
    const shown = document.createElement(value === '' || isHidden ? 'span' : 'mark');
    shown.textContent = isHidden ? ' # hidden here, but the Copy button includes it' : value;
    const code = document.createElement('div');
    code.className = 'code';
    code.append(`${variable}=`, shown);
    const line = document.createElement('div');
    line.className = 'ec-line q-value';
    line.append(code);
    return line;
  }
}

function verbFor(variable: string): string {
  return fields[variable]!.control === 'checkbox' ? 'Confirm' : 'Enter';
}
