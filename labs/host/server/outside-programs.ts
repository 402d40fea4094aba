import type { HttpRequest } from '../protocol/protocol.ts';
import type { HostClock } from './pacer.ts';

/** How long a program counts as active after its last request. It may be polling or restarting. */
const QUIET_MS = 30_000;

/**
 * Interactive tools, which are ignored because they have no control loop that could fall behind.
 */
const INTERACTIVE = /^(kubectl|k9s|helm|curl)\b/i;

/**
 * Tracks whether a program outside the lab is using its API. Such a program runs on the wall clock,
 * so a fast-forwarded `sleep 30` would leave it two or three seconds to do 30 seconds' work.
 */
export class OutsidePrograms {
  readonly #isOpen: (id: number) => boolean;
  readonly #clock: HostClock;
  readonly #requests = new Set<number>();
  #lastActiveMs = -Infinity;

  constructor(isOpen: (id: number) => boolean, clock: HostClock) {
    this.#isOpen = isOpen;
    this.#clock = clock;
  }

  note({ headers, id }: HttpRequest): void {
    if (INTERACTIVE.test(headers['user-agent'] ?? '')) return;
    this.#requests.add(id);
    this.#update();
  }

  isActive(): boolean {
    this.#update();
    return this.#clock.now() - this.#lastActiveMs < QUIET_MS;
  }

  #update(): void {
    if (this.#requests.size > 0) this.#lastActiveMs = this.#clock.now();
    for (const id of this.#requests) if (!this.#isOpen(id)) this.#requests.delete(id);
  }
}
