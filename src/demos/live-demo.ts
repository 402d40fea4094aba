/* One running demo: it passes on the reader's choices, and draws the frames that come back. */
import { h, render, type ComponentChild } from 'preact';
import type { DemoFrame, DemoRecord, DemoReply } from '../../labs/host/protocol/demo.ts';
import type { DemoMoment, DemoRequest, DemoView } from '../../labs/host/protocol/demo.ts';
import { formatSeconds } from '../ui/format-clock.ts';
import CodeText from '../ui/CodeText.tsx';
import DemoCharts from './DemoCharts.tsx';
import DemoDrawing from './DemoDrawing.tsx';
import { formatDemoTime } from './DemoStrips.tsx';
import { describeStep, lastStep } from './draw-demo.ts';
import { linkToRun } from './playground-link.ts';
import type { Choice } from './prepare-demos.ts';
import { announce } from '../ui/announce.ts';

/** How long a step is shown: time to find it in the drawing, and to read its sentence. */
const STEP_MS = 1_200;
const CHARACTER_MS = 28;
const SECOND_US = 1_000_000;

export class LiveDemo {
  readonly #root: HTMLElement;
  readonly #id: string;
  readonly #view: DemoView;
  readonly #send: (request: DemoRequest) => void;
  /** The elements whose server-rendered content has been replaced. */
  readonly #taken = new Set<Element>();
  #first: DemoFrame | undefined;
  #frame: DemoFrame | undefined;
  /** The handle's time, unless it's at the present. The clock waits while it's set. */
  #lookBackUs: number | undefined;
  #past: DemoMoment | undefined;
  #step = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The number of `use` and `reset` requests. A frame that reflects fewer is outdated. */
  #sent = 0;
  #isPaused = false;
  #isInView = false;
  #isRedrawn = false;
  #linked = '';
  #text = '';

  constructor(root: HTMLElement, send: (request: DemoRequest) => void) {
    this.#root = root;
    this.#id = root.dataset['demo']!;
    this.#view = JSON.parse(root.dataset['view']!) as DemoView;
    this.#send = send;
    new IntersectionObserver((entries) => {
      this.#isInView = entries.at(-1)!.isIntersecting;
      this.#updateRunning();
    }).observe(root);
    document.addEventListener('visibilitychange', () => this.#updateRunning());
    this.#updateRunning();
  }

  choose(choice: Choice): void {
    const [frame, id] = [this.#frame, this.#id];
    const wasPlaying = this.#isPlaying;
    this.#lookBackUs = this.#past = undefined;
    if ('control' in choice || choice.tool === 'reset') {
      const action =
        'control' in choice
          ? ({ action: 'use', ...choice } as const)
          : ({ action: 'reset' } as const);
      this.#send({ type: 'demo', id, ...action });
      this.#sent++;
      this.#isPaused = false;
      clearTimeout(this.#timer);
      // The same cluster boots again, so there's no need to wait for its first frame.
      if (!('control' in choice) && this.#first) this.#show(this.#first);
      if (!('control' in choice)) this.#root.dataset['state'] = 'starting';
      return this.#send({ type: 'demo', id, action: 'show', isRunning: this.#isRunning });
    }
    if (choice.tool === 'play') {
      this.#isPaused = wasPlaying;
      if (frame && this.#step === lastStep(frame)) this.#step = 0;
    } else if (frame) {
      this.#isPaused = true;
      const step = this.#step + (choice.tool === 'next' ? 1 : -1);
      this.#step = Math.max(0, Math.min(step, lastStep(frame)));
    }
    this.#updateRunning();
  }

  receive(reply: DemoReply): void {
    if (reply.type === 'demo-failed') return this.fail();
    if (reply.type === 'demo-past') {
      if (this.#lookBackUs === undefined) return;
      this.#past = reply.moment;
      return this.#draw();
    }
    this.#first ??= reply.frame;

    if (reply.handled < this.#sent) return;
    this.#root.dataset['state'] = 'open';
    this.#show(reply.frame);
    void this.#link(reply.run);
  }

  fail(): void {
    this.#root.dataset['state'] = 'failed';
  }

  readonly #seek = (atUs: number | undefined): void => {
    const beforeUs = this.#lookBackUs;
    if (atUs === beforeUs) return;
    this.#lookBackUs = atUs;
    if (atUs === undefined) this.#past = undefined;
    else this.#send({ type: 'demo', id: this.#id, action: 'look-back', atUs });
    if (atUs === undefined || beforeUs === undefined) this.#updateRunning();
    else this.#drawCharts(this.#frame!);
  };

  get #isHeld(): boolean {
    return this.#isPaused || this.#lookBackUs !== undefined;
  }

  get #hasSteps(): boolean {
    return this.#view.type === 'inside' || this.#view.type === 'trace';
  }

  get #isRunning(): boolean {
    return this.#isInView && !document.hidden && !this.#isHeld;
  }

  /** Whether the clock or the steps would advance if the demo were in view. */
  get #isPlaying(): boolean {
    const frame = this.#frame;
    const hasMore = !frame || (this.#hasSteps ? this.#step < lastStep(frame) : frame.speed > 0);
    return hasMore && !this.#isHeld;
  }

  #updateRunning(): void {
    this.#send({ type: 'demo', id: this.#id, action: 'show', isRunning: this.#isRunning });
    this.#draw();
  }

  #show(frame: DemoFrame): void {
    if (frame.uses !== this.#frame?.uses) {
      this.#step = frame.uses === 0 ? lastStep(frame) : frame.firstStep;
    }
    this.#frame = frame;
    this.#draw();
  }

  #draw(): void {
    const [frame, root, step] = [this.#frame, this.#root, this.#step];
    if (!frame) return;
    const shown = { ...frame, ...this.#past };
    const text = describeStep(shown, step);
    const isLast = step === lastStep(frame);
    // Until the first action only requests move, so the server's drawing can stay.
    this.#isRedrawn ||= frame.uses > 0 || this.#view.type === 'service';
    if (this.#isRedrawn)
      this.#render('.q-demo-drawing', h(DemoDrawing, { view: this.#view, frame: shown, step }));
    this.#drawCharts(frame);
    root.toggleAttribute('data-looking-back', this.#past !== undefined);
    this.#render('.q-demo-text', h(CodeText, { text }));
    // A page has several demos, and each boots by itself. Only one that's been used speaks.
    if (text !== this.#text && this.#sent > 0)
      announce(text, this.#hasSteps ? 'explanation' : 'cluster', this.#id);
    this.#text = text;
    if (frame.uses === 0 || (frame.isGoalMet && isLast)) {
      root.toggleAttribute('data-done', frame.isGoalMet);
      root
        .querySelector('.q-demo-goal svg')!
        .setAttribute('aria-label', frame.isGoalMet ? 'Done' : 'Goal');
    }
    this.#drawControls(frame);
    clearTimeout(this.#timer);
    if (isLast || !this.#isRunning) return;
    this.#timer = setTimeout(
      () => {
        this.#step++;
        this.#draw();
      },
      STEP_MS + CHARACTER_MS * text.length,
    );
  }

  #drawCharts(frame: DemoFrame): void {
    const props = { frame, atUs: this.#lookBackUs, onSeek: this.#seek };
    this.#render('.q-demo-charts', h(DemoCharts, props));
  }

  #drawControls(frame: DemoFrame): void {
    const [root, step, last] = [this.#root, this.#step, lastStep(frame)];
    const isUnused = this.#hasSteps && frame.uses === 0;
    const isDisabled = (tool: string): boolean =>
      ({ back: isUnused || step === 0, next: step === last, play: isUnused })[tool] === true;
    for (const button of root.querySelectorAll<HTMLElement>('.button')) {
      const { control, tool = '' } = button.dataset;
      const isOff = control === undefined ? isDisabled(tool) : frame.disabled.includes(control);
      button.setAttribute('aria-disabled', String(isOff));
    }
    root.toggleAttribute('data-stepping', step < last);
    root.querySelector('[data-tool=play]')!.textContent = this.#isPlaying ? 'Pause' : 'Play';
    const isFast = this.#isPlaying && frame.speed > 0 && frame.speed !== 1;
    const time = this.#past
      ? `${formatDemoTime(frame.timeline!, this.#past.scene.atUs)} · earlier`
      : formatSeconds(frame.seconds * SECOND_US) + (isFast ? ` · ${frame.speed}× speed` : '');
    const clock = root.querySelector('.q-demo-clock')!;
    clock.toggleAttribute('data-fast', isFast);
    clock.textContent = isUnused ? '' : this.#hasSteps ? `Step ${step + 1} of ${last + 1}` : time;
  }

  #render(selector: string, content: ComponentChild): void {
    const element = this.#root.querySelector(selector)!;
    if (!this.#taken.has(element)) element.replaceChildren();
    this.#taken.add(element);
    render(content, element);
  }

  /** Keeps the link current, so that it also works from a context menu. */
  async #link(run: DemoRecord): Promise<void> {
    const key = `${run.record.length} ${Math.floor(run.endUs / SECOND_US)}`;
    if (key === this.#linked) return;
    this.#linked = key;
    const link = this.#root.querySelector<HTMLAnchorElement>('[data-playground]')!;
    const href = await linkToRun(link.href.replace(/#.*/, ''), this.#root.dataset['cluster']!, run);
    if (key !== this.#linked) return;
    link.href = href;
    if (this.#root.hasAttribute('data-leaving')) link.click();
    this.#root.removeAttribute('data-leaving');
  }
}
