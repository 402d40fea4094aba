import { loading } from '../../ui/loading/report.ts';

/** Reports a worker's slow download, but only while the reader is waiting for that worker. */
export class StallWatch {
  #isDownloading = true;
  #isAwaited = true;
  #end: (() => void) | undefined;

  constructor() {
    this.#update();
  }

  setDownloading(isDownloading: boolean): void {
    this.#isDownloading = isDownloading;
    this.#update();
  }

  setAwaited(isAwaited: boolean): void {
    this.#isAwaited = isAwaited;
    this.#update();
  }

  #update(): void {
    if (this.#isDownloading && this.#isAwaited) {
      this.#end ??= loading()?.expect('The lab');
      return;
    }
    this.#end?.();
    this.#end = undefined;
  }
}
