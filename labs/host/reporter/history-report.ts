import type { HistoryLog } from '../../observers/history/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import type { HistoryEntry, HistoryReply } from '../protocol/history.ts';

/**
 * Works out which history entries the page doesn't have yet.
 *
 * The live scene can be a second ahead of the latest sample. If its health differs, the page gets a
 * provisional entry, so that the strips agree with the diagram. The next sample withdraws it.
 */
export class HistoryReport {
  readonly log: HistoryLog;
  #ahead: { readonly scene: Scene; readonly of: Scene } | undefined;
  #sent: { readonly last: HistoryEntry; readonly startUs: number } | undefined;
  #sentProvisional: Scene | undefined;

  constructor(log: HistoryLog) {
    this.log = log;
  }

  noteLiveScene(scene: Scene): void {
    const { latest } = this.log;
    const isLike = (other: Scene | undefined): boolean =>
      JSON.stringify(other?.health) === JSON.stringify(scene.health);
    if (isLike(latest)) this.#ahead = undefined;
    else if (!isLike(this.#provisional)) this.#ahead = { scene, of: latest };
  }

  sceneAt(atUs: number): Scene {
    const scene = this.#provisional;
    return scene && scene.atUs <= atUs ? { ...scene, atUs } : this.log.sceneAt(atUs);
  }

  takeReply(): HistoryReply | undefined {
    const { entries: all, startUs } = this.log;
    const [sent, last, provisional] = [this.#sent, all.at(-1)!, this.#provisional];
    const isLogSent = sent?.last === last && sent.startUs === startUs;
    if (isLogSent && provisional === this.#sentProvisional) return undefined;
    this.#sent = { last, startUs };
    this.#sentProvisional = provisional;
    // Repeating the last entry that was sent makes the page drop a provisional one after it.
    const entries = all.filter(({ atUs }) => atUs >= (sent?.last.atUs ?? 0));
    if (provisional?.health) {
      const { atUs, health } = provisional;
      entries.push({ atUs, health, events: atUs === last.atUs ? entries.pop()!.events : [] });
    }
    return { type: 'history', startUs, entries };
  }

  get #provisional(): Scene | undefined {
    return this.#ahead?.of === this.log.latest ? this.#ahead.scene : undefined;
  }
}
