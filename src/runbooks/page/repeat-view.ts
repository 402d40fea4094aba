/*
 * The controls of steps that are repeated for each host: a list of the hosts below the field, the
 * way to the next one below the last step, a warning above a drain, and a summary in the outline.
 */
import { setText } from '../../ui/translation/original-text.ts';
import type { Repeat } from '../repeats.ts';
import { createButton } from './button.ts';
import type { FieldView } from './field-view.ts';
import type { PageData } from './page-data.ts';
import {
  clearTicks,
  findDoubt,
  findDrain,
  formatProgress,
  isDoneEverywhere,
  listCordoned,
  listEarlierHosts,
  listUnfinished,
  mayBeTypo,
  moveTicks,
  tickAll,
} from './progress.ts';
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

interface Change {
  readonly before: Run;
  readonly after: Run;
  /** What it did, in a sentence. */
  readonly result: string;
}

export class RepeatView {
  readonly #page: PageData;
  readonly #repeat: Repeat;
  readonly #field: FieldView;
  readonly #change: (run: Run) => void;
  readonly #hosts = createBox('q-hosts');
  readonly #ending = createBox('q-next-host');
  readonly #drainWarning = createBox('q-drain-warning');
  readonly #summary = document.createElement('li');
  /** Each step's heading is followed by the host that its tick is for. */
  readonly #labels: readonly HTMLElement[];
  /** Whether a button chose the current host, which rules out a corrected typo. */
  #wasChosen = false;
  #undo: Change | undefined;

  constructor(page: PageData, repeat: Repeat, field: FieldView, change: (run: Run) => void) {
    this.#page = page;
    this.#repeat = repeat;
    this.#field = field;
    this.#change = change;
    field.addBelow(this.#hosts);

    const last = repeat.steps.at(-1)!;
    const following = page.sections[page.sections.findIndex(({ anchor }) => anchor === last) + 1]!;
    document.getElementById(following.anchor)!.parentElement!.before(this.#ending);
    const drain = findDrain(page, repeat);
    if (drain) document.getElementById(drain)!.parentElement!.after(this.#drainWarning);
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
    // Any node can be the first, so that part doesn't suggest one.
    const earlier = repeat.next === undefined ? [] : listEarlierHosts(this.#page, run, repeat);
    const hosts = [...new Set([...earlier, ...listHosts(this.#page, run, repeat)])];
    const unfinished = listUnfinished(this.#page, run, repeat);
    if (current !== undefined && countDone(run, repeat, current) > 0) this.#wasChosen = false;
    // The one host of such a part can only have been replaced by mistake, or to correct its name.
    const isSingle = repeat.next === undefined && hasOwnName(repeat);
    const noted = listTicked(run, repeat)
      .filter((host) => host !== current)
      .filter((host) => isSingle || unfinished.includes(host) || this.#offersRename(run, host));
    for (const label of this.#labels) setText(label, current ?? '');
    for (const step of repeat.steps) {
      const link = document.querySelector(`.outline a[href="#${step}"]`)!;
      link.classList.toggle('is-done', isDoneEverywhere(this.#page, run, repeat, step));
    }
    setText(this.#summary, this.#formatHosts(run, hosts));
    this.#hosts.replaceChildren(
      ...hosts.map((host) => this.#renderHost(run, host, host === current)),
      ...this.#renderUnassigned(run),
      ...this.#renderOtherVersions(run),
      ...this.#renderClear(run, current),
      ...noted.map((host) => this.#renderNote(run, host, current)),
      ...this.#renderUndo(run),
    );
    this.#drainWarning.replaceChildren(...this.#renderWarnings(run, current));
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

  /** Says where the ticks and the name went, until this version has ticks of its own. */
  #renderOtherVersions(run: Run): HTMLElement[] {
    const versions = Object.entries(run.otherVersions ?? {})
      .filter(([, ticks]) => listTicked(ticks, this.#repeat).length > 0)
      .map(([version]) => version);
    if (versions.length === 0 || listTicked(run, this.#repeat).length > 0) return [];
    const hint = `To see those for ${versions.join(' or ')}, enter that version again.`;
    return [createNote(`Each version has its own checkmarks. ${hint}`)];
  }

  #renderClear(run: Run, current: string | undefined): HTMLElement[] {
    const repeat = this.#repeat;
    if (!current || countDone(run, repeat, current) < repeat.steps.length) return [];
    return [createNote(`${current} is done.`, this.#offerClear(run, current))];
  }

  #renderWarnings(run: Run, current: string | undefined): HTMLElement[] {
    const cordoned = this.#page.repeats
      .flatMap((repeat) => listCordoned(this.#page, run, repeat))
      .filter((host) => host !== current)
      .map(
        (host) => `${host} may still be cordoned. Finish its steps before you drain another node.`,
      );
    const doubt = current && findDoubt(this.#page, run, this.#repeat, current);
    return [...cordoned, ...(doubt ? [doubt] : [])].map((text) => createNote(text));
  }

  /** The ticks never follow an edited name by themselves, because it may be the next host's. */
  #renderNote(run: Run, host: string, current: string | undefined): HTMLElement {
    const repeat = this.#repeat;
    const offerMove = (label: string, result: string): HTMLElement[] =>
      this.#offersRename(run, host)
        ? [
            this.#offer(label, {
              before: run,
              after: moveTicks(run, repeat, host, current!),
              result,
            }),
          ]
        : [];
    if (host === UNNAMED) {
      const move = offerMove(`Move them to ${current}`, `They now belong to ${current}.`);
      return createNote('Some checkmarks have no name.', ...move);
    }

    const isDone = countDone(run, repeat, host) === repeat.steps.length;
    return createNote(
      `${host} ${isDone ? 'is already done' : 'isn’t finished'}.`,
      createButton(`Go back to ${host}`, () => this.#select(run, host)),
      ...offerMove(
        `Fix a typo: rename ${host} to ${current}`,
        `The checkmarks of ${host} now belong to ${current}.`,
      ),
      this.#offerClear(run, host),
    );
  }

  #offersRename(run: Run, host: string): boolean {
    return (host === UNNAMED || !this.#wasChosen) && mayBeTypo(this.#page, run, this.#repeat, host);
  }

  #offerClear(run: Run, host: string): HTMLElement {
    const after = clearTicks(run, this.#repeat, host);
    const result = `The checkmarks of ${host} were cleared.`;
    return this.#offer(`Clear the checkmarks of ${host}`, { before: run, after, result });
  }

  #offer(label: string, change: Change): HTMLElement {
    return createButton(label, () => {
      this.#undo = change;
      this.#change(change.after);
      this.#field.focus();
    });
  }

  #renderUndo(run: Run): HTMLElement[] {
    if (this.#undo?.after !== run) return [];
    const { before, result } = this.#undo;
    const undo = (): void => {
      this.#change(before);
      this.#field.focus();
    };
    return [createNote(result, createButton('Undo that', undo))];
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
    this.#wasChosen = true;
    this.#change(enter(run, this.#repeat.key, host));
    this.#field.focus();
  }
}

function createBox(className: string): HTMLElement {
  const box = document.createElement('div');
  box.className = `${className} not-content`;
  return box;
}

function createNote(text: string, ...buttons: HTMLElement[]): HTMLElement {
  const note = document.createElement('p');
  note.append(text, ...buttons.flatMap((button) => [' ', button]));
  return note;
}
