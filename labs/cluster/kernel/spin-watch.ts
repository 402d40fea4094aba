/*
 * Stops what keeps the clock from advancing: a process that wakes itself, several that wake each
 * other, or a timer that sets itself again. cpu.ts detects a thread that never waits at all.
 *
 * Until one instant has had `TURNS_MAX` turns, the kernel only counts them. From then on, it notes
 * who causes more work. After as many turns again, the busiest process is stopped when it next
 * runs. If others were spinning too, that repeats.
 */
import type { Kernel } from './kernel.ts';
import type { Process } from './process.ts';
import type { Thread } from './thread.ts';

/** How often threads and timers may run at one instant before the kernel looks for a spin. */
export const TURNS_MAX = 50_000;

const REASON = 'because it kept running without letting time pass. This is a bug in the simulator.';

export class SpinWatch {
  /** Set by a host, to tell the reader what was stopped. */
  onStop: ((message: string) => void) | undefined;
  readonly #kernel: Kernel;
  readonly #wakesByProcess = new Map<Process, number>();
  #spinner: Process | 'timer' | undefined;
  #turns = 0;
  #atUs = -1;
  #work = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** Counts a turn beyond `TURNS_MAX`. Returns false if it has stopped the thread or timer. */
  admit(turn: Thread | 'timer'): boolean {
    const { cpu, nowUs } = this.#kernel;
    // A command's work is limited already, and components may just be relaying its output.
    if (nowUs !== this.#atUs || cpu.work !== this.#work) this.#startCount(undefined);
    if (++this.#turns > TURNS_MAX) this.#startCount(this.#findBusiest() ?? 'timer');
    if (this.#spinner !== (turn === 'timer' ? turn : turn.process)) return true;
    this.#startCount(undefined);
    this.stop(turn);
    return false;
  }

  /**
   * Call if the process woke a thread or set a timer in its turn. One that a spin only wakes, such
   * as a reader of its log, isn't to blame.
   */
  noteWake(process: Process): void {
    this.#wakesByProcess.set(process, (this.#wakesByProcess.get(process) ?? 0) + 1);
  }

  /** Ends the thread's process, or only the thread in PID 1, and reports it as a panic. */
  stop(spinner: Thread | 'timer'): void {
    const thread = spinner === 'timer' ? undefined : spinner;
    const message = `The lab stopped ${thread ? describe(thread.process) : 'a timer'}, ${REASON}`;
    this.#kernel.notePanic(thread?.process, new Error(message));
    thread?.process.abort(message);
    thread?.cancel();
    this.onStop?.(message);
  }

  #findBusiest(): Process | undefined {
    const running = [...this.#wakesByProcess].filter(([{ state }]) => state === 'running');
    return running.sort(([, one], [, other]) => other - one)[0]?.[0];
  }

  #startCount(spinner: Process | 'timer' | undefined): void {
    this.#spinner = spinner;
    this.#wakesByProcess.clear();
    this.#turns = 0;
    this.#atUs = this.#kernel.nowUs;
    this.#work = this.#kernel.cpu.work;
  }
}

function describe({ host, isInit, name }: Process): string {
  return `${isInit ? 'a thread of ' : ''}${name} on ${host.name}`;
}
