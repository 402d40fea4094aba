/* The form in SideBySide.astro. It runs the comparison in a worker and shows the results. */
import drillWorker from '../../../labs/host/worker/drill-worker.ts?worker&url';
import {
  layouts,
  type ComparisonReply,
  type TrialResult,
  type Loss,
  type Trial,
} from '../../../labs/host/protocol/comparison.ts';
import { drawOutcome } from './draw-outcome.ts';
import { load } from '../../ui/loading/report.ts';
import { explainWorkerError } from '../../ui/loading/worker-error.ts';

class SideBySide extends HTMLElement {
  #worker: Worker | undefined;
  #results: TrialResult[] = [];

  get #bar(): HTMLProgressElement {
    return this.querySelector('progress')!;
  }

  connectedCallback(): void {
    const form = this.querySelector('form')!;
    form.addEventListener('change', () => this.#clear());
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.#clear();
      const data = new FormData(form);
      const losses = data.getAll('loss') as Loss[];
      if (losses.length === 0) this.#showStatus('Choose at least one failure.');
      else this.#start({ losses, checkSeconds: Number(data.get('check')) });
      // On a phone, the form fills the screen.
      this.querySelector('.state')!.scrollIntoView({ block: 'center' });
    });
  }

  disconnectedCallback(): void {
    this.#worker?.terminate();
  }

  /** Discards the results and any run in progress, which are only valid for the old settings. */
  #clear(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#results = [];
    this.#showStatus('');
    this.#bar.hidden = true;
    this.querySelector<HTMLElement>('.result')!.hidden = true;
    for (const figure of this.querySelectorAll('[data-layout]')) figure.classList.remove('has-run');
  }

  #start(trial: Trial): void {
    this.#showStatus('Running the stacked etcd cluster…');
    // A new element has no value yet, and waits its own second before it appears.
    const bar = this.#bar.cloneNode() as HTMLProgressElement;
    bar.removeAttribute('value');
    bar.hidden = false;
    this.#bar.replaceWith(bar);
    const worker = new Worker(drillWorker, { type: 'module' });
    this.#worker = worker;
    const drawing = load('The comparison', import('./draw-scene.ts'));
    const fail = (message: string): void => {
      if (this.#worker !== worker) return;
      this.#clear();
      this.#showStatus(`The comparison failed. ${message}`);
    };
    const crash = (message: string): void =>
      fail(explainWorkerError('The simulator', drillWorker, message));
    void drawing.then((loaded) => loaded ?? fail('Its diagram couldn’t be loaded.'));
    worker.onmessage = async ({ data }: MessageEvent<ComparisonReply>) => {
      if (data.type === 'progress') return void (bar.value = data.share);
      if (data.type === 'failed') return crash(data.message);
      const drawScene = (await drawing)?.drawScene;
      if (!drawScene || this.#worker !== worker) return;
      const figure = this.querySelector(`[data-layout="${data.fate.layout}"]`)!;
      drawScene(figure, data.fate.scene);
      figure.classList.add('has-run');
      this.#show(data.fate);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      crash(event.message);
    };
    worker.postMessage(trial);
  }

  #show(result: TrialResult): void {
    this.#results.push(result);
    const isDone = this.#results.length === layouts.length;
    this.#showStatus(isDone ? 'Comparison finished.' : 'Running the external etcd cluster…');
    if (isDone) this.#worker?.terminate();
    this.#bar.hidden = isDone;
    this.querySelector<HTMLElement>('.result')!.hidden = false;
    this.querySelector('.fates')!.replaceChildren(...this.#results.map(drawOutcome));
  }

  #showStatus(text: string): void {
    this.querySelector('.state p')!.textContent = text;
  }
}

customElements.define('q-side-by-side', SideBySide);
