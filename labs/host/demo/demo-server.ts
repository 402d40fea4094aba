/*
 * Plays one demo for a page. Its requests and its clock take turns in one loop, which ends when the
 * demo stops running, so a demo that is out of sight has no timer.
 */
import { MILLISECOND } from '../../cluster/kernel/index.ts';
import { runWithImports, type ModuleTable } from '../modules/index.ts';
import type { DemoReply, DemoRequest } from '../protocol/demo.ts';
import type { HostClock } from '../server/pacer.ts';
import { TICK_US, type DemoRun } from './index.ts';

/** The time between frames. */
const FRAME_MS = 125;
/** A slow device plays a wait more slowly, rather than keep a control waiting. */
const SLICE_MS = 90;

export interface DemoHost {
  readonly clock: HostClock;
  readonly modules: ModuleTable;
  readonly open: (id: string) => Promise<DemoRun>;
  readonly reply: (reply: DemoReply) => void;
}

export class DemoServer {
  readonly #id: string;
  readonly #host: DemoHost;
  readonly #requests: DemoRequest[] = [];
  #run: DemoRun | undefined;
  #handled = 0;
  #isRunning = false;
  /** Simulated time that is due, but is less than a tick. */
  #owedUs = 0;
  #isLooping = false;
  #interrupt: (() => void) | undefined;

  constructor(id: string, host: DemoHost) {
    this.#id = id;
    this.#host = host;
  }

  receive(request: DemoRequest): void {
    this.#requests.push(request);
    this.#interrupt?.();
    if (this.#isLooping) return;
    this.#isLooping = true;
    this.#loop().catch((error: unknown) =>
      this.#host.reply({ type: 'demo-failed', id: this.#id, message: String(error) }),
    );
  }

  async #loop(): Promise<void> {
    const { clock } = this.#host;
    let lastMs = clock.now();
    while (this.#requests.length > 0 || (this.#isRunning && this.#run!.speed > 0)) {
      const request = this.#requests.shift();
      const elapsedMs = Math.min(clock.now() - lastMs, 2 * FRAME_MS);
      lastMs = clock.now();
      if (request) await this.#handle(request);
      else await this.#advance(this.#run!, elapsedMs);
      if (this.#requests.length > 0) continue;
      const restMs = lastMs + FRAME_MS - clock.now();
      await new Promise<void>((resolve) => {
        this.#interrupt = resolve;
        clock.later(resolve, Math.max(0, restMs));
      });
    }
    this.#isLooping = false;
  }

  async #handle(request: DemoRequest): Promise<void> {
    if (request.action === 'reset') this.#run = undefined;
    const run = (this.#run ??= await this.#host.open(this.#id));
    if (request.action === 'look-back') {
      const moment = run.lookBack(request.atUs);
      return this.#host.reply({ type: 'demo-past', id: this.#id, moment });
    }
    if (request.action === 'use')
      await runWithImports(this.#host.modules, run.use(request.control));
    if (request.action !== 'show') this.#handled++;
    else if ((this.#isRunning = request.isRunning)) run.wake();
    this.#report(run);
  }

  async #advance(run: DemoRun, elapsedMs: number): Promise<void> {
    const { clock, modules } = this.#host;
    const { speed } = run;
    this.#owedUs += elapsedMs * MILLISECOND * speed;
    if (this.#owedUs < TICK_US) return;
    const endMs = clock.now() + SLICE_MS;
    do {
      await runWithImports(modules, run.tick());
      this.#owedUs -= TICK_US;
    } while (this.#owedUs >= TICK_US && run.speed === speed && clock.now() < endMs);
    this.#owedUs %= TICK_US;
    this.#report(run);
  }

  #report(run: DemoRun): void {
    const [frame, handled] = [run.takeFrame(), this.#handled];
    this.#host.reply({ type: 'demo-frame', id: this.#id, handled, frame, run: run.record });
  }
}
