/* Connects the front page's controls to a running lab, and puts its diagram over the figure. */
import { computed, effect, signal, untracked } from '@preact/signals';
import { h, render } from 'preact';
import type { LabHost } from '../../../labs/host/protocol/protocol.ts';
import { words } from '../../../labs/lessons/landing/steps.ts';
import { LabSession } from '../../lab/session/lab-session.ts';
import LazyWhy from '../../lab/why/LazyWhy.tsx';
import { formatSeconds } from '../../ui/format-clock.ts';
import { buttonFor, showExplanation, type Choice } from './controls.ts';
import { planExperiment, type ExperimentId, type History } from './experiments.ts';
import { explain } from './explanation.ts';
import LiveStage from './LiveStage.tsx';
import LiveWhy from './LiveWhy.tsx';
import { reportWorkerFailure } from '../../lab/session/worker-host.ts';

const EXPERIMENTS = ['pod', 'worker', 'control-plane', 'restore'] as const;
const VIEWS = ['architecture', 'workloads'] as const;
/** The delay between queued experiments, so that each one sees the effects of the one before. */
const SPACING_US = 500_000;

export class LiveCluster {
  readonly session: LabSession;
  readonly #root: HTMLElement;
  readonly #history = signal<History>({});
  readonly #queue = signal<readonly ExperimentId[]>([]);
  #nextAtUs = 0;
  /** Undefined until the lab has booted, so the figure stays while there is nothing to show. */
  readonly #scene = computed(() => {
    const scene = this.session.scene.value;
    if (!this.session.isReady.value || !scene?.cluster) return undefined;
    // The lab sends no scene while nothing changes, but time still passes.
    return { ...scene, atUs: Math.max(scene.atUs, this.session.clock.value.nowUs) };
  });
  readonly #explanation = computed(() => {
    const scene = this.#scene.value;
    return scene && explain(scene, this.#history.value);
  });
  #reported: unknown;

  constructor(root: HTMLElement, host: LabHost) {
    this.#root = root;
    this.session = new LabSession(words, { host, isPersisted: false });
    this.session.open();
    const { session } = this;
    render(h(LiveStage, { session, root }), root.querySelector('.q-live-diagram')!);
    render(h(LiveWhy, { session }), root.querySelector('.q-live-ask')!);
    render(h(LazyWhy, { session }), root.querySelector('.q-live-why')!);
    effect(() => this.#runNext());
    effect(() => this.#pace());
    effect(() => this.#showState());
  }

  choose(choice: Choice): void {
    const { session } = this;
    session.diagram.selected.value = undefined;
    if (
      choice === 'pod' ||
      choice === 'worker' ||
      choice === 'control-plane' ||
      choice === 'restore'
    ) {
      // Also wakes a lab that fell asleep while nobody used it.
      session.setSpeed(1);
      this.#queue.value = [...this.#queue.value, choice];
    } else if (choice !== 'reset') {
      session.diagram.tab.value = choice;
    } else {
      session.open();
      this.#queue.value = [];
      this.#history.value = {};
      this.#nextAtUs = 0;
      session.diagram.tab.value = 'architecture';
    }
  }

  #runNext(): void {
    const scene = this.#scene.value;
    const [id, ...rest] = this.#queue.value;
    if (!scene || id === undefined || scene.atUs < this.#nextAtUs) return;
    this.#nextAtUs = scene.atUs + SPACING_US;
    this.#queue.value = rest;
    untracked(() => {
      const { session } = this;
      const plan = planExperiment(id, scene, this.#history.value);
      if (!plan) return;
      this.#history.value = plan.history;
      if (plan.view) session.diagram.tab.value = plan.view;
      for (const fault of plan.faults) session.fault(fault, '');
      if (plan.command !== undefined) session.runCommand(plan.command);
    });
  }

  #pace(): void {
    const { nowUs, speed } = this.session.clock.value;
    const wait = this.#explanation.value?.fastForward;
    const wanted = wait && nowUs < wait.untilUs ? wait.speed : 1;
    if (this.session.isReady.value && speed !== wanted) this.session.setSpeed(wanted);
    const time = this.#scene.value
      ? `${wanted === 1 ? 'Live' : `${wanted}×`} · ${formatSeconds(nowUs)}`
      : '';
    const clock = this.#root.querySelector<HTMLElement>('.q-live-clock')!;
    clock.toggleAttribute('data-fast', wanted !== 1);
    if (clock.textContent !== time) clock.textContent = time;
  }

  #showState(): void {
    const root = this.#root;
    const scene = this.#scene.value;
    const failure = this.session.failure.value;
    const explanation = this.#explanation.value;
    root.dataset['lab'] = scene ? 'open' : 'opening';
    if (failure?.cause && failure !== this.#reported)
      reportWorkerFailure('The cluster', this.session.words.profile);
    this.#reported = failure;
    if (failure) showExplanation(root, { title: failure.what, text: failure.advice, tone: 'bad' });
    else if (explanation) showExplanation(root, explanation);
    for (const id of EXPERIMENTS) {
      const isPossible = scene ? planExperiment(id, scene, {}) !== undefined : id !== 'restore';
      buttonFor(root, id).setAttribute('aria-disabled', String(!isPossible));
    }
    for (const view of VIEWS)
      buttonFor(root, view).setAttribute(
        'aria-pressed',
        String(view === this.session.diagram.tab.value),
      );
  }
}
