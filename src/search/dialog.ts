/* Turns Search.astro's field into a combobox whose options are links to the results. */
import { linkTo } from '../link-to.ts';
// Astro would add a plain import's styles to every page.
import styles from './dialog.css?inline';
import { INDEX_FILE, KIND_LABELS } from './documents.ts';
import workerUrl from './search-worker.ts?worker&url';
import type { SearchReply, SearchRequest } from './search-worker.ts';
import type { Answer, Result } from './search.ts';
import { plural } from '../ui/plural.ts';
import { loading } from '../ui/loading/report.ts';

const indexUrl = linkTo(`/${INDEX_FILE}`);

export class SearchDialog {
  readonly #dialog: HTMLDialogElement;
  readonly #input: HTMLInputElement;
  readonly #status = create('p', { role: 'status' });
  readonly #list = create('div', { id: 'q-search-results', role: 'listbox', ariaLabel: 'Results' });
  #worker: Worker | undefined;
  /** One query is sent at a time, so that fast typing can't build up a queue. */
  #isWaiting = false;
  /** Enter was pressed before the results arrived. */
  #opensFirst = false;
  /** The first query waits for the index. */
  #hasSearched = false;
  #selected = 0;
  /** Resolves to a function that closes the notice about a failed download. */
  #notice: Promise<() => void> | undefined;

  constructor(dialog: HTMLDialogElement) {
    this.#dialog = dialog;
    this.#input = dialog.querySelector('input')!;
    document.head.append(create('style', {}, styles));
    // An earlier attempt to load this file may have failed.
    dialog.querySelector('.q-load-notice[data-title^=Search]')?.remove();
    dialog.append(this.#status, this.#list);
    Object.assign(this.#input, { role: 'combobox', ariaAutoComplete: 'list' });
    this.#input.setAttribute('aria-controls', this.#list.id);
    this.#input.addEventListener('input', () => {
      this.#opensFirst = false;
      this.#ask();
    });
    this.#input.addEventListener('keydown', (event) => this.#handleKey(event));
    dialog.addEventListener('close', () => (this.#opensFirst = false));
    // The backdrop's events have the dialog as their target, as does a drag out of the field.
    let isOnBackdrop = false;
    dialog.addEventListener('pointerdown', ({ target }) => (isOnBackdrop = target === dialog));
    dialog.addEventListener('click', ({ target, ctrlKey, metaKey }) => {
      const isResult = (target as Element).closest('a') && !ctrlKey && !metaKey;
      if (isResult || (isOnBackdrop && target === dialog)) dialog.close();
    });
    this.#ask();
  }

  #ask(): void {
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    if (!this.#hasSearched && this.#input.value !== '') this.#show('Searching…', []);
    this.#worker ??= this.#startWorker();
    const request: SearchRequest = { indexUrl, query: this.#input.value };
    this.#worker.postMessage(request);
  }

  #startWorker(): Worker {
    void this.#notice?.then((close) => close());
    this.#show('Loading search…', []);
    const worker = new Worker(workerUrl, { type: 'module' });
    worker.addEventListener('message', ({ data }: MessageEvent<SearchReply>) => {
      if (data.answer) this.#handleAnswer(data.query, data.answer);
      else this.#handleFailure(indexUrl);
    });
    worker.addEventListener('error', (event) => {
      event.preventDefault();
      this.#handleFailure(workerUrl);
    });
    return worker;
  }

  #handleAnswer(query: string, { outcome, results }: Answer): void {
    this.#isWaiting = false;
    this.#hasSearched ||= query !== '';
    const statuses = {
      found: plural(results.length, 'result'),
      'no-match': 'No pages match. Try other words, or start with one of these.',
      'no-query': 'Ask a question or paste an error message, or start with one of these.',
    };
    const isStale = query !== this.#input.value;
    // Suggestions would look like the answer to what has been typed since.
    if (isStale && outcome !== 'found') this.#show('Searching…', []);
    else this.#show(statuses[outcome], results);
    if (isStale) return this.#ask();
    if (this.#opensFirst && outcome === 'found') this.#openSelected();
    this.#opensFirst = false;
  }

  #handleFailure(url: string): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#isWaiting = this.#opensFirst = this.#hasSearched = false;
    if (import.meta.env.DEV) return this.#show('Search needs a build.', []);
    this.#show('', []);
    const retry = (): void => {
      this.#input.focus();
      this.#ask();
    };
    this.#notice = loading()?.report('Search', undefined, { url, retry });
  }

  #handleKey(event: KeyboardEvent): void {
    if (event.isComposing) return;
    const count = this.#list.children.length;
    if (event.key === 'ArrowDown') this.#select((this.#selected + 1) % count);
    else if (event.key === 'ArrowUp') this.#select((this.#selected + count - 1) % count);
    else if (event.key !== 'Enter') return;
    else if (this.#isWaiting) this.#opensFirst = true;
    else this.#openSelected();
    event.preventDefault();
  }

  #show(status: string, results: readonly Result[]): void {
    const teamLabel = this.#dialog.dataset['team']!;
    this.#status.textContent = status;
    this.#list.replaceChildren(...results.map((result, at) => drawResult(result, at, teamLabel)));
    this.#list.hidden = results.length === 0;
    this.#input.ariaExpanded = String(results.length > 0);
    this.#select(0);
  }

  #select(at: number): void {
    this.#selected = at;
    const option = this.#list.children[at];
    for (const other of this.#list.children) other.ariaSelected = String(other === option);
    if (option) this.#input.setAttribute('aria-activedescendant', option.id);
    else this.#input.removeAttribute('aria-activedescendant');
    option?.scrollIntoView({ block: 'nearest' });
  }

  #openSelected(): void {
    this.#list.querySelectorAll('a')[this.#selected]?.click();
  }
}

function drawResult(result: Result, at: number, teamLabel: string): HTMLElement {
  const { excerpt, heading, kind, opens, title, url } = result;
  const label = kind === 'Team' ? teamLabel : KIND_LABELS[kind];
  const pieces = excerpt.map((text, index) => (index % 2 ? create('mark', {}, text) : text));
  return create(
    'a',
    { id: `q-search-result-${at}`, href: linkTo(url), role: 'option', tabIndex: -1 },
    create(
      'span',
      { className: 'q-result-name' },
      create('b', {}, title),
      heading && ` › ${heading}`,
    ),
    create('span', { className: 'q-result-kind' }, opens ? `${label} ${opens}` : label),
    create('span', { className: 'q-result-excerpt' }, ...pieces),
  );
}

function create<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]>,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}
