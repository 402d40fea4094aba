/* Plays a figure's recording in the page: its frames, its dots and its one button. */
import { h, render, type ComponentChild } from 'preact';
import type { FigureRecording } from '../../../labs/host/protocol/figure.ts';
import { drawTraffic, joinWires, listWires } from '../../diagram/traffic/index.ts';
import { announce } from '../../ui/announce.ts';
import { isRendered } from '../../ui/is-rendered.ts';
import { prefersReducedMotion } from '../../ui/motion.ts';
import { linkToRun } from '../playground-link.ts';
import { clearDots, launchDot } from './dots.ts';
import FigureDrawing from './FigureDrawing.tsx';
import FigureStrip from './FigureStrip.tsx';
import { Playback, type Launch, type Still } from './playback.ts';
import Sentence from './Sentence.tsx';

export class RecordedFigure {
  readonly #root: HTMLElement;
  readonly #recording: FigureRecording;
  readonly #playback: Playback;
  readonly #isPaused: () => boolean;
  #isInView = false;
  /** Set while it plays. */
  #clock: { readonly timer: ReturnType<typeof setTimeout>; readonly sinceMs: number } | undefined;
  /** The strip's handle, unless it's at the present. */
  #lookBackUs: number | undefined;
  #drawn: Still | undefined;

  constructor(root: HTMLElement, recording: FigureRecording, isPaused: () => boolean) {
    this.#root = root;
    this.#recording = recording;
    this.#playback = new Playback(recording);
    this.#isPaused = isPaused;
    for (const part of root.querySelectorAll('[data-part]')) part.replaceChildren();
    new IntersectionObserver((entries) => {
      this.#isInView = entries.at(-1)!.isIntersecting;
      this.update();
    }).observe(root);
    document.addEventListener('visibilitychange', () => this.update());
    root.dataset['state'] = 'open';
    this.update();
  }

  press(): void {
    this.#restart(() => this.#playback.press());
  }

  reset(): void {
    this.#restart(() => this.#playback.reset());
  }

  /** Catches up with the time that has passed, and then plays on or stops. */
  update(): void {
    const elapsedMs = this.#stopClock();
    const isPlaying =
      this.#isInView && !document.hidden && !this.#isPaused() && this.#lookBackUs === undefined;
    const launches = isPlaying || elapsedMs > 0 ? this.#playback.advance(elapsedMs) : [];
    this.#draw();
    this.#moveDots(launches, isPlaying);

    this.#root.querySelector('.q-demo-clock')!.textContent = this.#describeClock();
    this.#root.querySelector('[data-tool=play]')!.textContent = this.#isPaused() ? 'Play' : 'Pause';
    if (!isPlaying) return;

    const timer = setTimeout(() => this.update(), Math.ceil(this.#playback.waitMs));
    this.#clock = { timer, sinceMs: performance.now() };
  }

  #describeClock(): string {
    if (this.#lookBackUs !== undefined) return 'Looking back';
    if (this.#isPaused()) return 'Paused';
    const { speed } = this.#playback.still.frame;
    return speed > 1 ? `${speed}× speed` : '';
  }

  #restart(move: () => void): void {
    this.#stopClock();
    this.#lookBackUs = undefined;
    clearDots(this.#root);
    move();
    this.update();
  }

  /** Returns how long it ran. */
  #stopClock(): number {
    if (this.#clock === undefined) return 0;
    const { sinceMs, timer } = this.#clock;
    clearTimeout(timer);
    this.#clock = undefined;
    return performance.now() - sinceMs;
  }

  readonly #seek = (atUs: number | undefined): void => {
    this.#lookBackUs = atUs;
    this.update();
  };

  #moveDots(launches: readonly Launch[], isPlaying: boolean): void {
    const root = this.#root;
    const isLookingBack = this.#lookBackUs !== undefined;
    root.toggleAttribute('data-looking-back', isLookingBack);
    if (isLookingBack || prefersReducedMotion.value) {
      root.removeAttribute('data-moving');
      return clearDots(root);
    }
    // A figure that has never moved keeps its still dots.
    if (isPlaying) root.setAttribute('data-moving', '');
    for (const launch of launches) this.#launch(launch);
    for (const dot of root.querySelectorAll('.q-dots > *, .q-crosses > *')) {
      const [animation] = dot.getAnimations();
      if (!isPlaying) animation?.pause();
      else if (animation?.playState === 'paused') animation.play();
    }
  }

  #launch(launch: Launch): void {
    const { hops, panel } = launch.request;
    const { layout, panels } = this.#recording;
    const layouts = this.#part('drawing').querySelectorAll<SVGSVGElement>(
      `[data-panel="${panels[panel]!.id}"]`,
    );
    const svg = [...layouts].find(isRendered);
    if (svg === undefined) return;
    const frame = this.#playback.still.frame.panels[panel]!;
    const drawing = drawTraffic(layout, frame, '', svg.viewBox.baseVal.width);
    launchDot(svg, joinWires(listWires(drawing, hops)), launch);
  }

  #draw(): void {
    const playback = this.#playback;
    const atUs = this.#lookBackUs;
    const now = playback.still;
    const still = atUs === undefined ? now : playback.lookBack(atUs);
    const before = this.#drawn;
    if (still !== before || atUs !== undefined || this.#root.hasAttribute('data-looking-back'))
      this.#render(
        'strip',
        h(FigureStrip, { panel: now.frame.panels[0]!, atUs, onSeek: this.#seek }),
      );
    this.#setSwitches(still);
    if (still === before) return;

    this.#drawn = still;
    const text = this.#textOf(still);
    this.#render('drawing', h(FigureDrawing, { figure: this.#recording, still }));
    this.#render('text', h(Sentence, { text }));
    this.#part('action').textContent = playback.nextAction.label;
    this.#root.toggleAttribute('data-done', now.frame.isGoalMet);
    if (before && text !== this.#textOf(before))
      announce(text.replaceAll('**', ''), 'cluster', this.#root.id);
    this.#link(now);
  }

  /** A switch is part of the diagram, so it looks back too. The past can't be changed. */
  #setSwitches({ frame }: Still): void {
    const { components } = frame.panels[0]!;
    for (const toggle of this.#root.querySelectorAll<HTMLElement>('[role=switch]')) {
      const { status } = components.find(({ host }) => host === toggle.dataset['control'])!;
      toggle.setAttribute('aria-checked', `${status !== 'off'}`);
      toggle.setAttribute('aria-disabled', `${this.#lookBackUs !== undefined}`);
    }
  }

  /** An embed may show a single panel, which then has its own sentence. */
  #textOf({ frame }: Still): string {
    const only = this.#recording.panels.findIndex(({ id }) => id === this.#root.dataset['only']);
    return (frame.panels[only] ?? frame).text;
  }

  /** Keeps the links current, so that they also work from a context menu. */
  #link(still: Still): void {
    const { runs } = this.#playback.clip;
    const links = this.#root.querySelectorAll<HTMLAnchorElement>('[data-playground]');
    for (const [panel, link] of links.entries()) {
      const run = { ...runs[panel]!, endUs: still.frame.panels[panel]!.atUs };
      const { cluster } = this.#recording.panels[panel]!;
      void linkToRun(link.href.replace(/#.*/, ''), cluster, run).then((href) => {
        if (still === this.#playback.still) link.href = href;
      });
    }
  }

  #part(name: string): Element {
    return this.#root.querySelector(`[data-part=${name}]`)!;
  }

  #render(part: string, content: ComponentChild): void {
    render(content, this.#part(part));
  }
}
