/* An interactive shell on a host. Commands are pasted at its prompt, as a reader would. */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import type { Outcome } from '../../../labs/host/player/index.ts';
import { enter } from './enter.ts';
import type { Host } from './host.ts';

const ESC = '\u001b';
/** What /etc/profile.d/terminal.sh prints after a command, then readline before the next. */
const PROMPT = new RegExp(`${ESC}\\]133;D;(\\d+)\u0007[^]*${ESC}\\[\\?2004h`);
const ENTERED = `${ESC}[?2004l`;
const TIMEOUT_MS = 600_000;
const CONTINUE_MS = 1_000;
const POLL_MS = 20;

export interface Ended {
  readonly outcome: Outcome;
  readonly output: string;
}

export class Terminal {
  readonly #host: Host;
  #shell: ChildProcessWithoutNullStreams | undefined;
  #screen = '';

  constructor(host: Host) {
    this.#host = host;
  }

  async enter(command: string): Promise<Ended> {
    if (this.#host.pid === undefined) return { outcome: 'off', output: '' };
    if (this.#shell === undefined) await this.#open(this.#host.pid);
    this.#screen = '';
    this.#shell!.stdin.write(`${ESC}[200~${command}${ESC}[201~\r`);
    const outcome = await this.#awaitPrompt();
    if (outcome === 'timeout') this.#shell?.stdin.write('\u0003');
    const [printed = ''] = this.#screen.split(ENTERED).at(-1)!.split(`${ESC}]133;D`);
    return { outcome, output: stripVTControlCharacters(printed).replaceAll('\r', '') };
  }

  async #open(pid: number): Promise<void> {
    const login = 'stty columns 250 rows 50; exec bash -l';
    const shell = spawn('nsenter', enter(pid, 'script', '-qfc', login, '/dev/null'));
    shell.stdout.setEncoding('utf8').on('data', (data: string) => (this.#screen += data));
    shell.stdin.on('error', () => undefined);
    // A host that shuts down first stops its processes. nsenter then stops too, and until it
    // continues, the host can't finish.
    const timer = setInterval(() => shell.kill('SIGCONT'), CONTINUE_MS);
    shell.on('exit', () => {
      clearInterval(timer);
      this.#shell = undefined;
    });
    this.#shell = shell;
    this.#screen = '';
    await this.#awaitPrompt();
  }

  async #awaitPrompt(): Promise<Outcome> {
    const deadlineMs = Date.now() + TIMEOUT_MS;
    // A command that powers its own host off has done its job.
    while (this.#shell !== undefined) {
      const code = PROMPT.exec(this.#screen)?.[1];
      if (code !== undefined) return Number(code);
      if (Date.now() > deadlineMs) return 'timeout';
      await sleep(POLL_MS);
    }
    return 0;
  }
}
