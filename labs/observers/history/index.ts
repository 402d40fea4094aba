/*
 * A lab's history: its past scenes, and the moments when its health changed or something happened.
 *
 * Samples are taken at each fault, at the end of each command, and on whole virtual seconds while
 * the cluster is changing. Those times depend only on the run, so a replay or a fast-forward gives
 * the same history, and it's never stored. Sampling schedules no kernel event.
 *
 * Left out: a state that comes and goes between two samples.
 */
import { isSame } from '../../cluster/api/index.ts';
import { SECOND, type Kernel } from '../../cluster/kernel/index.ts';
import type { Scene } from '../scene-shape.ts';
import { ChangeDetector } from './change-detector.ts';
import { followEvents } from './events/index.ts';
import type { HistoryEntry } from './history-shape.ts';
import { SceneStore } from './scene-store.ts';
import type { SceneReader } from './whole-scene.ts';

/** The most entries and events to keep, counted together. */
export const ITEMS_MAX = 8_000;
/** One more sample follows this long after the last change, to catch its delayed effects. */
const FOLLOW_UP_SECONDS = 4;
/** The sampling interval when no change is detected. */
const QUIET_SECONDS = 30;
/** A failure can end with no sign but a retransmission, so its health is read this often. */
const FAILURE_SECONDS = 2;

export class HistoryLog {
  readonly changes: ChangeDetector;
  readonly #kernel: Kernel;
  readonly #takeScene: SceneReader;
  readonly #findEvents = followEvents();
  readonly #scenes: SceneStore;
  readonly #entries: HistoryEntry[] = [];
  #items = 0;
  #latest: Scene;
  #fingerprint = '';
  #quietSeconds = 0;
  #commandEndUs = -1;

  constructor(kernel: Kernel, takeScene: SceneReader) {
    this.#kernel = kernel;
    this.#takeScene = takeScene;
    this.#latest = takeScene();
    this.#scenes = new SceneStore(this.#latest);
    this.#addEntry({ atUs: kernel.nowUs, health: this.#latest.health ?? {}, events: [] });
    this.changes = new ChangeDetector(kernel, this.#latest.cluster === undefined);
    this.#awaitNextSecond();
    kernel.trace.observe(({ atUs, kind }) => {
      if (kind === 'command') this.#commandEndUs = atUs;
      if (kind === 'command' || kind === 'power') kernel.observeAt(atUs, this.#tick);
    });
  }

  /** Oldest first. Only the last one can be replaced, by another for the same microsecond. */
  get entries(): readonly HistoryEntry[] {
    return this.#entries;
  }

  get startUs(): number {
    return Math.max(this.#scenes.startUs, this.#entries[0]!.atUs);
  }

  /** About how long the cluster has shown no activity, apart from its routine traffic. */
  get quietSeconds(): number {
    return this.#quietSeconds;
  }

  /** The most recent sample. */
  get latest(): Scene {
    return this.#latest;
  }

  sceneAt(atUs: number): Scene {
    return this.#scenes.at(atUs);
  }

  scenesBetween(fromUs: number, untilUs: number): Scene[] {
    return this.#scenes.between(fromUs, untilUs);
  }

  /** Keeps the result of a command that has only just ended, a microsecond before the fault. */
  prepareForFault(): void {
    const { nowUs } = this.#kernel;
    if (this.#commandEndUs === nowUs && this.#latest.atUs < nowUs)
      this.#guard(() => this.#sample(nowUs - 1));
  }

  /** Call once a fault has taken effect. It's sampled at once, since the clock may be paused. */
  noteFault(): void {
    this.changes.note();
    this.#tick();
  }

  readonly #tick = (): void => {
    this.#guard(() => {
      const fingerprint = this.changes.read();
      const quiet = fingerprint === this.#fingerprint ? this.#quietSeconds + 1 : 0;
      this.#fingerprint = fingerprint;
      this.#quietSeconds = quiet;
      const isDue = quiet % QUIET_SECONDS === 0 || quiet === FOLLOW_UP_SECONDS;
      if (isDue || (quiet % FAILURE_SECONDS === 0 && this.#hasFailureChanged())) this.#sample();
    });
    this.#awaitNextSecond();
  };

  #awaitNextSecond(): void {
    this.#kernel.observeAt((Math.floor(this.#kernel.nowUs / SECOND) + 1) * SECOND, this.#tick);
  }

  #hasFailureChanged(): boolean {
    const { health = {} } = this.#latest;
    const all = [health.api, health.app, ...(health.otherApps ?? [])];
    const isFailing = all.some((one) => /partial|down/.test(one?.level ?? ''));
    return isFailing && !isSame(health, this.#takeScene.readHealth());
  }

  #sample(atUs = this.#kernel.nowUs): void {
    const before = this.#latest;
    this.#latest = this.#scenes.add({ ...this.#takeScene(), atUs });
    const { health = {} } = this.#latest;
    const events = this.#findEvents(before, this.#latest);
    const isNews = events.length > 0 || !isSame(health, this.#entries.at(-1)!.health);
    if (isNews) this.#addEntry({ atUs, health, events });
  }

  /** A reader can write anything to etcd, and tripping over it mustn't end the lab. */
  #guard(observe: () => void): void {
    try {
      observe();
    } catch (error) {
      this.#kernel.keepPanic('history', error);
    }
  }

  #addEntry(entry: HistoryEntry): void {
    const entries = this.#entries;
    const replaced = entries.at(-1)?.atUs === entry.atUs ? entries.pop() : undefined;
    entries.push({ ...entry, events: [...(replaced?.events ?? []), ...entry.events] });
    this.#items += entry.events.length + (replaced ? 0 : 1);
    while (entries.length > 1 && this.#items > ITEMS_MAX) {
      this.#items -= 1 + entries.shift()!.events.length;
    }
  }
}
