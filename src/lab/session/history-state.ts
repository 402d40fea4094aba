import { batch, computed, signal } from '@preact/signals';
import { mergeHistory } from '../../../labs/host/protocol/history.ts';
import type {
  HistoryReply,
  KeptInside,
  LookBackRequest,
  PastReply,
} from '../../../labs/host/protocol/history.ts';
import type { RecordedInput, Scene } from '../../../labs/host/protocol/protocol.ts';
import { isDiagramView } from '../../diagram/diagram-state.ts';
import type { LabState } from './lab-state.ts';
import { findStepStart } from './step-start.ts';

/** What has happened in this run, and the moment that the reader is looking back at. */
export class HistoryState {
  readonly #known = signal<HistoryReply | undefined>(undefined);
  readonly #past = signal<Scene | undefined>(undefined);
  readonly entries = computed(() => this.#known.value?.entries ?? []);
  /** The earliest time that can be shown. */
  readonly startUs = computed(() => this.#known.value?.startUs ?? 0);
  readonly stepStartUs = computed(() => {
    const { shownStep, steps } = this.#lab;
    return Math.max(
      this.startUs.value,
      findStepStart(steps.value, shownStep.value, this.#inputs()),
    );
  });
  /** Undefined in the present. Set it with `lookBack`. */
  readonly lookBackUs = signal<number | undefined>(undefined);
  readonly isLookingBack = computed(() => this.lookBackUs.value !== undefined);
  readonly shownScene = computed(
    () => this.pastInside.value?.scene ?? this.#past.value ?? this.#lab.scene.value,
  );
  /** By step. */
  readonly keptInside = signal<Readonly<Record<string, KeptInside>>>({});
  /** The one that the reader is looking back at. */
  readonly pastInside = signal<KeptInside | undefined>(undefined);
  readonly hasFocus = signal(false);
  /** Strips that are in use are shown even where height is short. */
  readonly isInUse = computed(() => this.hasFocus.value || this.isLookingBack.value);
  readonly isWholeRun = signal(false);
  /** A puzzle may hide the past. */
  readonly canLookBack = computed(
    () => this.#lab.disclosure.value !== 'none' && this.entries.value.length > 0,
  );
  /** A cluster that isn't built yet has no strips. */
  readonly hasStrips = computed(
    () => this.canLookBack.value && this.entries.value.some(({ health }) => health.api),
  );
  readonly #lab: LabState;
  readonly #inputs: () => readonly RecordedInput[];
  readonly #send: (request: LookBackRequest) => void;
  /** Only one request is open at a time, so that a fast drag builds up no backlog. */
  #askedUs: number | undefined;

  constructor(
    lab: LabState,
    inputs: () => readonly RecordedInput[],
    send: (request: LookBackRequest) => void,
  ) {
    this.#lab = lab;
    this.#inputs = inputs;
    this.#send = send;
    const { diagram, disclosure, isLive, shownStep, why } = lab;
    shownStep.subscribe(this.returnToNow);
    isLive.subscribe(this.returnToNow);
    disclosure.subscribe((shown) => shown === 'none' && this.returnToNow());
    // These can only describe the present.
    computed(() => {
      const [tab, { subject, view }] = [diagram.tab.value, diagram.inside.value];
      const isKept = tab === 'inside' && view === this.pastInside.value?.view && !subject;
      return isKept || isDiagramView(tab);
    }).subscribe((hasPast) => hasPast || this.returnToNow());
    diagram.selected.subscribe((target) => target && this.returnToNow());
    why.query.subscribe((query) => query && query.atUs === undefined && this.returnToNow());
    // An answer's numbers belong on the diagram of its own moment.
    this.lookBackUs.subscribe((atUs) => why.query.peek()?.atUs === atUs || why.close());
  }

  lookBack(atUs: number, inside?: KeptInside): void {
    const { diagram, isLive } = this.#lab;
    if (!isLive.peek() || !this.canLookBack.peek()) return;
    batch(() => {
      if (!isDiagramView(diagram.tab.peek())) diagram.tab.value = 'architecture';
      diagram.selected.value = undefined;
      this.pastInside.value = inside;
      this.lookBackUs.value = Math.max(atUs, this.startUs.peek());
    });
    if (this.#askedUs === undefined) this.#ask();
  }

  readonly returnToNow = (): void => {
    this.#askedUs = undefined;
    batch(() => (this.lookBackUs.value = this.#past.value = this.pastInside.value = undefined));
  };

  handleReply(reply: HistoryReply | KeptInside | PastReply): void {
    if (reply.type === 'history') this.#known.value = mergeHistory(this.#known.peek(), reply);
    else if (reply.type === 'kept-inside') {
      this.keptInside.value = { ...this.keptInside.peek(), [reply.step]: reply };
    } else if (reply.scene.atUs === this.#askedUs) {
      this.#past.value = reply.scene;
      if (this.#askedUs === this.lookBackUs.peek()) this.#askedUs = undefined;
      else this.#ask();
    }
  }

  reset(): void {
    this.#known.value = undefined;
    this.keptInside.value = {};
    this.hasFocus.value = false;
  }

  #ask(): void {
    this.#askedUs = this.lookBackUs.peek()!;
    this.#send({ type: 'look-back', atUs: this.#askedUs });
  }
}
