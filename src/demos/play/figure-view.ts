/* Puts a still and the state of the controls into a figure's HTML, which Figure.astro wrote. */
import { h, render, type ComponentChild, type ComponentType } from 'preact';
import type { DemoRecord, FigureRecording } from '../../../labs/host/protocol/figure.ts';
import { announce } from '../../ui/announce.ts';
import { setText } from '../../ui/translation/original-text.ts';
import FigureTimes from '../draw/FigureTimes.tsx';
import { timeOf, type Still } from '../draw/layouts.ts';
import Sentence from '../draw/Sentence.tsx';
import type { DrawingProps } from '../draw/TrafficDrawing.tsx';
import { linkToRun } from '../playground-link.ts';
import { CATCHING_UP } from './playback.ts';
import { showProgress, type Progress } from './progress-bar.ts';

export interface Shown {
  readonly now: Still;
  /** The strip's handle and its still, unless it's at the present. */
  readonly past: { readonly atUs: number; readonly still: Still } | undefined;
  readonly runs: readonly DemoRecord[];
  readonly isAtStart: boolean;
  readonly action: string;
  /** The button is amber only when there's nothing left to watch, and more to try. */
  readonly isActionDue: boolean;
  readonly progress: Progress;
  /** A share of the normal speed, or 0 unless it's playing. */
  readonly rate: number;
  readonly isSlow: boolean;
  readonly clock: string;
  readonly isStopped: boolean;
  /** The switches are ahead of the drawing, which waits for the live cluster. */
  readonly isBehind: boolean;
  /** The controls that have been used since `now`, in order. */
  readonly pending: readonly string[];
  readonly canStep: { readonly back: boolean; readonly next: boolean };
}

export class FigureView {
  readonly stage: Element;
  readonly #root: HTMLElement;
  readonly #figure: FigureRecording;
  readonly #Drawing: ComponentType<DrawingProps>;
  readonly #onSeek: (atUs: number | undefined) => void;
  /** The parts whose server-rendered content has been replaced. */
  readonly #taken = new Set<string>();
  #shown: Shown | undefined;
  #linkedKey = '';

  constructor(
    root: HTMLElement,
    figure: FigureRecording,
    Drawing: ComponentType<DrawingProps>,
    onSeek: (atUs: number | undefined) => void,
  ) {
    this.#root = root;
    this.#figure = figure;
    this.#Drawing = Drawing;
    this.#onSeek = onSeek;
    this.stage = this.#part('drawing');
  }

  show(shown: Shown): void {
    const { now, past } = shown;
    const before = this.#shown;
    const still = past?.still ?? now;
    const earlier = before && (before.past?.still ?? before.now);
    this.#shown = shown;
    this.#setControls(shown, still);
    if (now !== before?.now || past?.atUs !== before.past?.atUs)
      this.#render(
        'times',
        h(FigureTimes, {
          figure: this.#figure,
          frame: now.frame,
          atUs: past?.atUs,
          onSeek: this.#onSeek,
        }),
      );
    if (shown.action !== before?.action)
      this.#render('action', h(Sentence, { text: shown.action }));
    if (!shown.isBehind) void this.#link(shown);
    if (before) this.#announce(shown, before);
    // The HTML has the first frame. Only a drawing with steps needs its script to fit its room.
    const isInHtml = !before && shown.isAtStart && !still.frame.step;
    if (still === earlier || isInHtml) return;

    this.#render('drawing', h(this.#Drawing, { figure: this.#figure, still }));
    this.#render('text', h(Sentence, { text: this.#textOf(still) }));
  }

  /** A sentence replaces one that's still waiting, so a quick cluster's catching up isn't heard. */
  #announce(shown: Shown, before: Shown): void {
    const read = ({ isBehind, now, past }: Shown): string =>
      isBehind ? CATCHING_UP : this.#textOf(past?.still ?? now);
    const text = read(shown);
    if (text === read(before)) return;
    const kind = shown.now.frame.step ? 'explanation' : 'cluster';
    announce(text.replaceAll('**', ''), kind, this.#root.id);
  }

  #setControls(shown: Shown, { frame }: Still): void {
    const { canStep, clock, isActionDue, isBehind, isStopped, now, past, pending } = shown;
    const root = this.#root;
    root.toggleAttribute('data-done', now.frame.isGoalMet);
    root.toggleAttribute('data-stepping', canStep.next);
    root.toggleAttribute('data-looking-back', past !== undefined);
    root.toggleAttribute('data-behind', isBehind);
    root.toggleAttribute('data-stopped', isStopped);
    const action = root.querySelector<HTMLElement>('[data-tool=action]')!;
    action.classList.toggle('primary', isActionDue);
    showProgress(action, shown.progress, shown.rate);
    this.#setText('.q-demo-clock', clock);
    this.#setText('[data-tool=play] span', isStopped ? 'Play' : 'Pause');
    this.#setText('[data-tool=slow]', shown.isSlow ? 'Normal speed' : 'Slow motion');
    for (const [tool, can] of Object.entries(canStep))
      root.querySelector(`[data-tool=${tool}]`)?.setAttribute('aria-disabled', `${!can}`);

    // A control is part of the diagram, so it looks back too. The past can't be changed.
    for (const control of root.querySelectorAll<HTMLElement>('[data-control]')) {
      const isOff = frame.off.includes(control.dataset['control']!);
      const isSwitch = control.role === 'switch';
      control.setAttribute('aria-disabled', `${past !== undefined || (isOff && !isSwitch)}`);
      if (!isSwitch) continue;
      const presses = pending.filter((id) => id === control.dataset['control']).length;
      control.setAttribute('aria-checked', `${presses % 2 === 0 ? !isOff : isOff}`);
      control.toggleAttribute('data-pressed', presses > 0);
    }
  }

  /** An embed may show a single panel, which then has its own sentence. */
  #textOf({ frame }: Still): string {
    const only = this.#figure.panels.findIndex(({ id }) => id === this.#root.dataset['only']);
    return (frame.panels[only] ?? frame).text;
  }

  /** Keeps the links current, so that they also work from a context menu. */
  async #link({ now, runs }: Shown): Promise<void> {
    const root = this.#root;
    const key = `${runs[0]!.record.length} ${Math.floor(timeOf(now.frame) / 1_000_000)}`;
    const links = [...root.querySelectorAll<HTMLAnchorElement>('[data-playground]')];
    if (key !== this.#linkedKey) {
      this.#linkedKey = key;
      root.toggleAttribute('data-linking', true);
      const hrefs = await Promise.all(
        links.map((link) => {
          const panel = this.#figure.panels.findIndex(({ id }) => id === link.dataset['panel']);
          const run = { ...runs[panel]!, endUs: timeOf(now.frame, panel) };
          return linkToRun(link.href.replace(/#.*/, ''), this.#figure.panels[panel]!.cluster, run);
        }),
      );
      if (key !== this.#linkedKey) return;
      for (const [at, link] of links.entries()) link.href = hrefs[at]!;
      root.removeAttribute('data-linking');
    }
    if (root.matches('[data-linking], [data-behind], [data-queued]')) return;
    const wanted = links.find((link) => link.hasAttribute('data-wanted'));
    wanted?.removeAttribute('data-wanted');
    wanted?.click();
  }

  #setText(selector: string, text: string): void {
    setText(this.#root.querySelector(selector)!, text);
  }

  #part(name: string): Element {
    return this.#root.querySelector(`[data-part=${name}]`)!;
  }

  #render(name: string, content: ComponentChild): void {
    const part = this.#part(name);
    if (!this.#taken.has(name)) part.replaceChildren();
    this.#taken.add(name);
    render(content, part);
  }
}
