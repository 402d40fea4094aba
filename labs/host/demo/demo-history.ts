import { SECOND } from '../../cluster/kernel/index.ts';
import { SceneStore } from '../../observers/history/scene-store.ts';
import { LevelLog } from '../probe/level-log.ts';
import type { DemoMoment, DemoTimeline } from '../protocol/demo.ts';
import type { Mark } from '../protocol/history.ts';

/** Less than a lab gets, because one worker runs all of a page's demos. */
const SCENE_BYTES_MAX = 3_000_000;
/** The most captions to keep, and the most marks. */
export const ITEMS_MAX = 200;

/** What a timed demo has shown so far, so that the reader can look back with no replay. */
export class DemoHistory {
  readonly #scenes: SceneStore;
  readonly #readyUs: number;
  readonly #pods = new LevelLog({ up: 1, down: 1 });
  #captions: readonly { readonly atUs: number; readonly text: string }[] = [];
  #marks: readonly Mark[] = [];
  #dueUs = 0;

  constructor(first: DemoMoment, readyUs: number) {
    this.#scenes = new SceneStore(first.scene, SCENE_BYTES_MAX);
    this.#readyUs = readyUs;
    this.note(first.scene.atUs, first.text, () => first.scene);
  }

  get timeline(): DemoTimeline {
    const marksFromUs = this.#marks.at(-ITEMS_MAX)?.atUs ?? 0;
    return {
      fromUs: Math.max(this.#scenes.startUs, this.#captions[0]!.atUs, marksFromUs),
      readyUs: this.#readyUs,
      marks: this.#marks,
      pods: this.#pods.changes.map((one) =>
        one.level === 'up' ? { ...one, level: 'running' } : one,
      ),
    };
  }

  at(atUs: number): DemoMoment {
    const { text } = this.#captions.findLast((one) => one.atUs <= atUs) ?? this.#captions[0]!;
    return { scene: this.#scenes.at(atUs), text };
  }

  mark(mark: Mark): void {
    this.#marks = [...this.#marks.slice(1 - ITEMS_MAX), mark];
    this.#dueUs = 0;
  }

  /** Keeps a scene once a second, after a mark, and with each new caption. */
  note(atUs: number, text: string, takeScene: () => DemoMoment['scene']): void {
    const isNews = text !== this.#captions.at(-1)?.text;
    if (isNews) this.#captions = [...this.#captions.slice(1 - ITEMS_MAX), { atUs, text }];
    else if (atUs < this.#dueUs) return;
    this.#dueUs = atUs + SECOND;
    const pods = this.#scenes.add(takeScene()).cluster?.pods ?? [];
    this.#pods.add(atUs, !pods.some((pod) => pod.namespace === 'default' && pod.isRunning));
  }
}
