/* The form in SideBySide.astro. It runs the comparison in a worker and shows the results. */
import comparisonWorker from '../../../labs/host/worker/comparison-worker.ts?worker&url';
import {
  layouts,
  type ComparisonReply,
  type TrialResult,
  type Loss,
  type Trial,
} from '../../../labs/host/protocol/comparison.ts';
import { drawOutcome } from './fate.ts';

class SideBySide extends HTMLElement {
  #worker: Worker | undefined;
  #fates: TrialResult[] = [];

  connectedCallback(): void {
    const form = this.querySelector('form')!;
    form.addEventListener('change', () => this.#clear());
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.#clear();
      const data = new FormData(form);
      const losses = data.getAll('loss') as Loss[];
      if (losses.length === 0) this.#say('Choose at least one failure.');
      else this.#start({ losses, checkSeconds: Number(data.get('check')) });
    });
  }

  disconnectedCallback(): void {
    this.#worker?.terminate();
  }

  /** Discards the results and any run in progress, which are only valid for the old settings. */
  #clear(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#fates = [];
    this.#say('');
    this.querySelector<HTMLElement>('.result')!.hidden = true;
    for (const figure of this.querySelectorAll('[data-layout]')) figure.classList.remove('has-run');
  }

  #start(trial: Trial): void {
    this.#say('Running the stacked etcd cluster…');
    const worker = new Worker(comparisonWorker, { type: 'module' });
    this.#worker = worker;
    const drawing = import('./draw-scene.ts');
    const fail = (message: string): void => {
      if (this.#worker !== worker) return;
      this.#clear();
      this.#say(`The comparison failed: ${message || 'it couldn’t be loaded. Are you offline?'}`);
    };
    drawing.catch(() => fail(''));
    worker.onmessage = async ({ data }: MessageEvent<ComparisonReply>) => {
      if (data.type === 'failed') return fail(data.message);
      const { drawScene } = await drawing.catch(() => ({ drawScene: undefined }));
      if (!drawScene || this.#worker !== worker) return;
      const figure = this.querySelector(`[data-layout="${data.fate.layout}"]`)!;
      drawScene(figure, data.fate.scene);
      figure.classList.add('has-run');
      this.#show(data.fate);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      fail(event.message);
    };
    worker.postMessage(trial);
  }

  #show(fate: TrialResult): void {
    this.#fates.push(fate);
    const isDone = this.#fates.length === layouts.length;
    this.#say(isDone ? 'Comparison finished.' : 'Running the external etcd cluster…');
    if (isDone) this.#worker?.terminate();
    this.querySelector<HTMLElement>('.result')!.hidden = false;
    this.querySelector('.fates')!.replaceChildren(...this.#fates.map(drawOutcome));
  }

  #say(words: string): void {
    this.querySelector('.state')!.textContent = words;
  }
}

customElements.define('q-side-by-side', SideBySide);
