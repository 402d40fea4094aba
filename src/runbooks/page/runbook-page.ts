/*
 * A runbook's page while an operator follows it. It owns the run, which is the fields' texts and
 * the ticks, and draws the fields, the blocks and the outline from it.
 */
import { load } from '../../ui/loading/report.ts';
import { setText } from '../../ui/translation/original-text.ts';
import { BLOCK, FIELD } from '../values/fill.ts';
import { BlockView } from './block-view.ts';
import { FieldView } from './field-view.ts';
import type { PageData } from './page-data.ts';
import {
  EMPTY_RUN,
  enter,
  entriesAt,
  findRepeat,
  isTicked,
  setTick,
  surroundingsOf,
  type Run,
} from './run.ts';
import { readRun, removeRuns, resumeRun, writeRun, type Arrival } from './stored-run.ts';

const FORGOTTEN =
  'This was cleared when you left the page. Enter it again to go on, or clear your checkmarks if this is another run.';
const NAME_FIRST = 'Enter the name first. Each host has its own checkmarks.';

export class RunbookPage {
  readonly #page: PageData;
  readonly #toolbar: HTMLElement;
  readonly #fields: readonly FieldView[];
  readonly #blocks: readonly BlockView[];
  readonly #ticks = new Map<string, HTMLInputElement>();
  #shortcuts: readonly { show: (run: Run) => void }[] = [];
  #run = EMPTY_RUN;
  #isSaved = true;
  /** What to say below an empty field, by its key. */
  #notices = new Map<string, string>();
  /** Brings back what the Clear button removed, until the next change. */
  #undo: (() => void) | undefined;

  constructor(toolbar: HTMLElement) {
    this.#toolbar = toolbar;
    this.#page = JSON.parse(toolbar.querySelector('script')!.textContent) as PageData;
    this.#fields = this.#findFields();
    this.#blocks = this.#findBlocks();
  }

  start(): void {
    for (const { anchor, isStep } of this.#page.sections) if (isStep) this.#addTick(anchor);
    this.#onPress('clear', () => this.#clear());
    this.#onPress('undo', () => this.#undo!());

    this.#resume(findArrival());
    // A page from the back/forward cache has its old values, which another page may have cleared.
    addEventListener('pageshow', ({ persisted }) => {
      if (persisted) this.#resume('history');
    });
    void this.#addShortcuts();
  }

  #resume(arrival: Arrival): void {
    const earlier = this.#isSaved ? readRun(this.#page) : this.#run;
    const run = resumeRun(this.#page, earlier, arrival);
    const forgotten = Object.keys(earlier.texts).filter((key) => !(key in run.texts));
    this.#notices = new Map(forgotten.map((key) => [key, FORGOTTEN]));
    // Storing it again drops an earlier run's victims, which the next reload would bring back.
    this.#change(run);
  }

  /** The fields, ticks and blocks are right without these, so the page doesn't wait for them. */
  async #addShortcuts(): Promise<void> {
    const module = await load('Part of this runbook’s controls', import('./shortcuts.ts'));
    if (module === undefined) return;
    this.#shortcuts = module.addShortcuts(this.#page, this.#fields, (run) => this.#change(run));
    for (const view of this.#shortcuts) view.show(this.#run);
    this.#onPress('copy', () => {
      const lacking = this.#blocks.flatMap((block) => block.lacking);
      void module.copyProcedure(this.#page, this.#run, lacking).then((result) => this.#say(result));
    });
  }

  #findFields(): FieldView[] {
    const places = this.#page.sections.flatMap(({ anchor, text }) => {
      const repeat = findRepeat(this.#page, anchor);
      return [...text.matchAll(FIELD)].map(([, variable = '']) => ({
        anchor,
        key: repeat?.variable === variable ? repeat.key : variable,
      }));
    });
    return [...document.querySelectorAll<HTMLElement>('[data-field]')].map((element, at) => {
      const place = places[at]!;
      return new FieldView(element, place, (text) =>
        this.#change(enter(this.#run, place.key, text)),
      );
    });
  }

  #findBlocks(): BlockView[] {
    const sources = this.#page.sections.flatMap(({ anchor, heading, text }) =>
      [...text.matchAll(BLOCK)].map(([, title = '', code = '']) => ({
        anchor,
        heading,
        title,
        code,
      })),
    );
    return [...document.querySelectorAll('pre[data-language="sh"]')].map((pre, at) => {
      const figure = pre.parentElement!;
      return new BlockView(figure, sources[at]!, (variable) => this.#goTo(variable, figure));
    });
  }

  #goTo(variable: string, from: HTMLElement): void {
    const views = this.#fields.filter((view) => view.variable === variable);
    const isAbove = ({ element }: FieldView): boolean =>
      Boolean(element.compareDocumentPosition(from) & Node.DOCUMENT_POSITION_FOLLOWING);
    (views.findLast(isAbove) ?? views[0]!).focus();
  }

  #addTick(anchor: string): void {
    const tick = document.createElement('input');
    tick.type = 'checkbox';
    tick.className = 'q-tick';
    tick.autocomplete = 'off';
    tick.setAttribute('aria-labelledby', anchor);
    tick.addEventListener('change', () => {
      const run = setTick(this.#page, this.#run, anchor, tick.checked);
      if (run !== undefined) return this.#change(run);
      const { key } = findRepeat(this.#page, anchor)!;
      this.#notices.set(key, NAME_FIRST);
      this.#change(this.#run);
      this.#fields.find(({ place }) => place.key === key)!.focus();
    });
    document.getElementById(anchor)!.parentElement!.append(tick);
    this.#ticks.set(anchor, tick);
  }

  #onPress(action: string, handle: () => void): void {
    const button = this.#button(action);
    button.disabled = false;
    button.addEventListener('click', handle);
  }

  #button(action: string): HTMLButtonElement {
    return this.#toolbar.querySelector(`[data-do="${action}"]`)!;
  }

  #clear(): void {
    if (this.#undo !== undefined) return;
    const run = this.#run;
    const restoreRuns = removeRuns();
    this.#notices.clear();
    this.#change(EMPTY_RUN);
    this.#undo = () => {
      restoreRuns();
      this.#change(run);
    };
    this.#button('undo').hidden = false;
    this.#say('Cleared every runbook’s values and checkmarks in this tab.');
  }

  #change(run: Run): void {
    this.#run = run;
    this.#undo = undefined;
    if (document.activeElement === this.#button('undo')) this.#button('clear').focus();
    this.#button('undo').hidden = true;
    this.#isSaved = writeRun(this.#page, run);
    this.#say(this.#isSaved ? '' : 'This browser blocks storage, so a reload will clear the page.');
    this.#draw(run);
  }

  #draw(run: Run): void {
    const page = this.#page;
    for (const view of this.#fields) {
      const { anchor, key } = view.place;
      if (run.texts[key]) this.#notices.delete(key);
      const error = entriesAt(page, run, anchor).errors[view.variable];
      view.show(run.texts[key], error, this.#notices.get(key));
    }
    const surroundings = surroundingsOf(page, run);
    for (const view of this.#blocks)
      view.show(entriesAt(page, run, view.block.anchor), surroundings);
    for (const [anchor, tick] of this.#ticks) tick.checked = isTicked(page, run, anchor);
    for (const link of document.querySelectorAll<HTMLAnchorElement>('.outline a')) {
      link.classList.toggle('is-done', this.#ticks.get(link.hash.slice(1))!.checked);
    }
    for (const view of this.#shortcuts) view.show(run);
  }

  #say(message: string): void {
    setText(this.#toolbar.querySelector('[role="status"]')!, message);
  }
}

function findArrival(): Arrival {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (navigation?.type === 'reload') return 'reload';
  return navigation?.type === 'back_forward' ? 'history' : 'link';
}
