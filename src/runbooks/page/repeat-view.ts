/*
 * The controls of steps that are repeated for each host: a list of the hosts below the field, the
 * way to the next one below the last step, and a summary in the outline.
 */
import { setText } from '../../ui/translation/original-text.ts';
import type { Repeat } from '../repeats.ts';
import { createButton } from './button.ts';
import type { FieldView } from './field-view.ts';
import type { PageData } from './page-data.ts';
import { formatProgress, listUnfinished, moveTicks, tickAll } from './progress.ts';
import {
  countDone,
  enter,
  findCurrentHost,
  hasOwnName,
  listHosts,
  listTicked,
  UNNAMED,
  type Run,
} from './run.ts';

export class RepeatView {
  readonly #page: PageData;
  readonly #repeat: Repeat;
  readonly #field: FieldView;
  readonly #change: (run: Run) => void;
  readonly #hosts = createBox('q-hosts');
  readonly #ending = createBox('q-next-host');
  readonly #summary = document.createElement('li');
  /** Each step's heading is followed by the host that its tick is for. */
  readonly #labels: readonly HTMLElement[];

  constructor(page: PageData, repeat: Repeat, field: FieldView, change: (run: Run) => void) {
    this.#page = page;
    this.#repeat = repeat;
    this.#field = field;
    this.#change = change;
    field.addBelow(this.#hosts);

    const last = repeat.steps.at(-1)!;
    const following = page.sections[page.sections.findIndex(({ anchor }) => anchor === last) + 1]!;
    document.getElementById(following.anchor)!.parentElement!.before(this.#ending);
    this.#summary.className = 'q-host-summary';
    document.querySelector(`.outline a[href="#${last}"]`)!.parentElement!.after(this.#summary);
    this.#labels = repeat.steps.map((step) => {
      const label = document.createElement('span');
      label.id = `${step}-host`;
      label.className = 'q-tick-host';
      label.translate = false;
      const wrapper = document.getElementById(step)!.parentElement!;
      wrapper.querySelector('.q-tick')!.setAttribute('aria-describedby', label.id);
      wrapper.append(label);
      return label;
    });
  }

  show(run: Run): void {
    const repeat = this.#repeat;
    const current = findCurrentHost(this.#page, run, repeat);
    const hosts = listHosts(this.#page, run, repeat);
    for (const label of this.#labels) setText(label, current ?? '');
    setText(this.#summary, this.#formatHosts(run, hosts));
    this.#hosts.replaceChildren(
      ...hosts.map((host) => this.#renderHost(run, host, host === current)),
      ...this.#renderUnassigned(run),
      ...listUnfinished(this.#page, run, repeat).map((host) =>
        this.#renderUnfinished(run, host, current),
      ),
    );
    this.#ending.replaceChildren(...(current ? this.#renderEnding(run, current, hosts) : []));
  }

  #renderHost(run: Run, host: string, isCurrent: boolean): HTMLElement {
    const repeat = this.#repeat;
    const button = createButton(formatProgress(run, repeat, host), () => this.#select(run, host));
    button.setAttribute('aria-current', String(isCurrent));
    button.classList.toggle('is-done', countDone(run, repeat, host) === repeat.steps.length);
    button.disabled = host === UNNAMED;
    return button;
  }

  /** A run in format 1 has one name, and only the operator knows which part it was for. */
  #renderUnassigned(run: Run): HTMLElement[] {
    const { key, variable } = this.#repeat;
    const name = run.texts[variable];
    if (!name || run.texts[key]) return [];
    const use = (): void => this.#select(enter(run, variable, ''), name);
    return [createButton(`Use ${name}, which you entered earlier`, use)];
  }

  /** The ticks never follow an edited name by themselves, because it may be the next host's. */
  #renderUnfinished(run: Run, host: string, current: string | undefined): HTMLElement {
    const repeat = this.#repeat;
    const note = document.createElement('p');
    note.append(host === UNNAMED ? 'Some checkmarks have no name. ' : `${host} isn’t finished. `);
    if (!current || listTicked(run, repeat).includes(current)) return note;
    const label = host === UNNAMED ? 'Move them' : 'That was a typo: move its checkmarks';
    const move = (): void => this.#select(moveTicks(run, repeat, host, current), current);
    note.append(createButton(`${label} to ${current}`, move));
    return note;
  }

  #renderEnding(run: Run, current: string, hosts: readonly string[]): HTMLElement[] {
    const repeat = this.#repeat;
    if (repeat.next === undefined && !hasOwnName(repeat)) return [];
    const status = document.createElement('p');
    status.tabIndex = -1;
    status.textContent = this.#formatHosts(run, hosts);
    const finish = createButton(`Mark ${current} as done`, () => {
      this.#change(tickAll(this.#page, run, repeat));
      this.#ending.querySelector('p')!.focus();
    });
    // It keeps its place, so that a double click can't land on the other button.
    finish.disabled = countDone(run, repeat, current) === repeat.steps.length;
    if (repeat.next === undefined) return [status, finish];
    const next = createButton(`Start the next ${repeat.next} ↑`, () => this.#select(run, ''));
    return [status, finish, next];
  }

  #formatHosts(run: Run, hosts: readonly string[]): string {
    return hosts.map((host) => formatProgress(run, this.#repeat, host)).join('\n');
  }

  #select(run: Run, host: string): void {
    this.#change(enter(run, this.#repeat.key, host));
    this.#field.focus();
  }
}

function createBox(className: string): HTMLElement {
  const box = document.createElement('div');
  box.className = `${className} not-content`;
  return box;
}
