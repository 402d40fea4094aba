import { constants } from 'node:os';
import process from 'node:process';
import type { LessonText } from '../../lessons/kit/definition/steps.ts';
import type { EditedRule } from '../../rules/index.ts';
import { isFullScreenAfter, LEAVE_FULL_SCREEN } from '../../shell/full-screen.ts';
import { LabServer } from '../server/lab-server.ts';
import { parts, type Parts } from '../parts.ts';
import type { Experiment } from '../protocol/experiment.ts';
import type { LabReply, LabRequest, StepResult, WhyQuery } from '../protocol/protocol.ts';
import { disconnectKeysOf, formatFreeze, formatWayOut, type Freeze } from '../protocol/ssh.ts';
import type { ApiHost } from '../serve/index.ts';
import type { Lab } from '../session.ts';
import {
  findWhyRefusal,
  formatAnswer,
  formatCheckedCauses,
  formatHint,
  formatOpening,
  formatSolution,
  formatStep,
} from './lesson-text.ts';
import { PipedInput } from './piped-input.ts';
import { PlainText } from './plain-text.ts';
import { ESCAPE, readPromptCommand, type PromptCommand } from './prompt.ts';
import { formatRuleChanges } from './rule-notices.ts';

const PROMPT = 'lab> ';

/** So large that piped commands' output is neither wrapped nor paged. */
const PIPED_SIZE = { columns: 1_000, rows: 10_000 };
/** Once all of the input has arrived, nobody is waiting to type, so time needn't be real. */
const PIPED_SPEED = 60;
/** How often to check that the parent process is still alive. */
const PARENT_MS = 500;

/** Creates the API host for `--serve`. `ask` sends a request to the lab, and `say` prints text. */
export type MakeApiHost = (
  ...given: [ask: (request: LabRequest) => void, say: (text: string) => void]
) => ApiHost;

/**
 * Runs a lab in this process's terminal until `quit` or end of input. Ctrl-] opens the control
 * prompt.
 *
 * If stdin isn't a TTY, the output is plain text, and the lab exits with the status of the input's
 * last command. With `--serve`, it runs until the process is signalled.
 */
export function runInTerminal(lab: Lab, firstCommand: string, makeApiHost?: MakeApiHost): void {
  new NodeTerminal(lab, makeApiHost).run(firstCommand);
}

class NodeTerminal {
  readonly #words: LessonText;
  readonly #parts: Parts;
  readonly #server: LabServer;
  readonly #api: ApiHost | undefined;
  /** Both are undefined in a real terminal. */
  readonly #piped: PipedInput | undefined;
  readonly #plain: PlainText | undefined;
  #announced = '';
  /** The terminal's last line, usually a prompt. It's redrawn after each message. */
  #lastLine = '';
  /** The line being typed at the control prompt, or undefined if that prompt isn't open. */
  #promptLine: string | undefined;
  #machines: readonly string[] = [];
  #step: StepResult | undefined;
  /** Messages that wait for a full-screen program to exit. Undefined if none is running. */
  #heldMessages: string | undefined;
  readonly #isIncident: boolean;
  #freeze: Freeze | undefined;
  #freezeNotice = '';
  #edits: readonly EditedRule[] = [];
  /** Ends the check of the latest answer's cause. */
  #experiment = new AbortController();
  #hintsShown = 0;
  #skippedUs = 0;
  #isAsleep = false;
  #isShutDown = false;

  constructor(lab: Lab, makeApiHost: MakeApiHost | undefined) {
    this.#words = lab.words;
    this.#parts = { ...parts, labs: [lab] };
    this.#isIncident = lab.incident !== undefined;
    if (!process.stdin.isTTY) {
      const plain = new PlainText((line) => process.stdout.write(line));
      this.#plain = plain;
      this.#piped = new PipedInput({
        name: lab.words.firstTerminal,
        type: (keys) => this.#isShutDown || this.#type(keys),
        pendingLine: () => plain.pending,
        finish: (status, problem) => this.#finishInput(status, problem),
      });
    }
    this.#api = makeApiHost?.(
      // Closing the ports cancels their open requests. Drop those messages once the lab is down.
      (request) => void (this.#isShutDown || this.#server.receive(request)),
      (text) => this.#printAbovePrompt(text),
    );
    this.#server = new LabServer(
      { now: () => performance.now(), later: (run, ms) => void setTimeout(run, ms) },
      (reply) => this.#show(reply),
      this.#parts,
    );
  }

  run(firstCommand: string): void {
    const { stdin, stdout } = process;
    this.#write(formatOpening(this.#words).replaceAll('\n', '\r\n'));
    this.#server.receive({ type: 'open', lesson: this.#words.id });
    this.#server.receive({ type: 'watch', isWatching: false });
    if (this.#api) this.#server.receive({ type: 'watch-entrances' });
    this.#resize();
    if (firstCommand !== '') this.#handleInput(`${firstCommand}${this.#piped ? '\n' : '\r'}`);
    stdout.on('resize', () => this.#resize());
    // A closed pipe, as with `| head`, ends the lab.
    stdout.on('error', () => this.#shutDown(0));
    if (stdin.isTTY) stdin.setRawMode(true);
    stdin.setEncoding('utf8');
    stdin.on('data', (data: string) => this.#handleInput(data));
    stdin.on('end', () => this.#handleInputEnd());
    for (const signal of ['SIGHUP', 'SIGINT', 'SIGTERM'] as const) {
      // A script that is cut short mustn't look like a success.
      const status = this.#piped && !this.#api ? 128 + constants.signals[signal] : 0;
      process.on(signal, () => this.#shutDown(status));
    }
    if (process.env['npm_lifecycle_event'] !== undefined) this.#endWithNpm();
  }

  /** Killing `npm run` doesn't kill this process, so it exits when its parent goes away. */
  #endWithNpm(): void {
    const { ppid } = process;
    const timer = setInterval(() => {
      if (this.#isShutDown) clearInterval(timer);
      else if (process.ppid !== ppid) this.#shutDown(0);
    }, PARENT_MS);
  }

  #handleInput(data: string): void {
    if (this.#piped) this.#piped.add(data);
    else this.#type(data);
  }

  #handleInputEnd(): void {
    if (this.#isShutDown) return;
    if (!this.#piped) {
      if (!this.#api) this.#shutDown(0);
      return;
    }
    if (!this.#api) {
      this.#server.receive({ type: 'speed', speed: PIPED_SPEED });
      this.#server.receive({ type: 'fast-forward', isOn: true });
    }
    this.#piped.end();
  }

  #finishInput(status: number, problem: string | undefined): void {
    if (problem !== undefined) process.stderr.write(`${problem}\n`);
    if (!this.#api) this.#shutDown(status);
  }

  #write(text: string): void {
    (this.#plain ?? process.stdout).write(text);
  }

  #type(keys: string): void {
    const { firstTerminal: terminal } = this.#words;
    for (const [at, part] of keys.split(ESCAPE).entries()) {
      if (at > 0) this.#openPrompt();
      if (this.#promptLine !== undefined) this.#typeAtPrompt(part);
      else if (part !== '') this.#server.receive({ type: 'type', terminal, text: part });
    }
  }

  #openPrompt(): void {
    this.#promptLine = '';
    this.#write(`\r\n${PROMPT}`);
  }

  /** Handles keys at the control prompt. Anything after Enter goes to the lab. */
  #typeAtPrompt(keys: string): void {
    for (const [at, key] of [...keys].entries()) {
      if (key === '\r') {
        this.#write(process.stdin.isTTY ? '\r\n' : `${this.#promptLine}\r\n`);
        const command = readPromptCommand(
          this.#promptLine!,
          this.#machines,
          this.#step?.id,
          this.#skippedUs,
        );
        this.#promptLine = undefined;
        this.#execute(command);
        this.#type([...keys].slice(at + 1).join(''));
        return;
      }
      if (key === '\u0003') this.#promptLine = '';
      else if (key === '\u007f') this.#promptLine = this.#promptLine!.slice(0, -1);
      else if (key >= ' ') this.#promptLine += key;
      if (process.stdin.isTTY) this.#write(`\r\u001b[K${PROMPT}${this.#promptLine}`);
    }
  }

  #execute(command: PromptCommand): void {
    if (command.kind === 'leave') {
      this.#shutDown(this.#piped?.status ?? 0);
      return;
    }
    if (command.kind === 'disconnect') {
      this.#disconnect();
      return;
    }
    if (command.kind === 'words') this.#write(command.text.replaceAll('\n', '\r\n'));
    else if (command.kind === 'check') this.#write(`  ${this.#formatCheck()}\r\n`);
    else if (command.kind === 'hint') this.#printHint();
    else if (command.kind === 'why') this.#askWhy(command.query);
    else for (const request of command.requests) this.#send(request);
    // An answer that came at once has already redrawn the line.
    this.#write(`${command.kind === 'why' ? '\r\u001b[K' : ''}${this.#lastLine}`);
  }

  #send(request: LabRequest): void {
    if (request.type === 'solve') {
      this.#write(formatSolution(this.#words, request.step).replaceAll('\n', '\r\n'));
    }
    this.#piped?.waitForEndOf(request);
    this.#server.receive(request);
  }

  #disconnect(): void {
    const freeze = this.#freeze;
    if (freeze === undefined) this.#printAbovePrompt('  No ssh session is frozen.\n');
    else this.#type(disconnectKeysOf(freeze));
  }

  #explainFreeze(freeze: Freeze | undefined): void {
    this.#freeze = freeze;
    const step = this.#words.steps.find(({ id }) => id === this.#step?.id);
    const isPuzzle = this.#isIncident || findWhyRefusal(step) !== undefined;
    const isShown = freeze !== undefined && (freeze.isNoticeable || !isPuzzle);
    const notice = isShown ? formatFreeze(freeze, isPuzzle) : '';
    if (isShown && notice !== this.#freezeNotice) {
      const advice = `${formatWayOut(freeze)}\r\n  Or press Ctrl-] and enter \`disconnect\`.`;
      // It can't wait for a full-screen program to exit, because that program is frozen too.
      this.#write(`\r\n  ${notice}\r\n  ${advice}\r\n${this.#lastLine}`);
    }
    this.#freezeNotice = notice;
  }

  #askWhy(query: WhyQuery): void {
    const refusal = findWhyRefusal(this.#words.steps.find(({ id }) => id === this.#step?.id));
    if (refusal) this.#printAbovePrompt(refusal);
    else this.#send({ type: 'why', query });
  }

  async #checkCause(experiment: Experiment): Promise<void> {
    const { signal } = this.#experiment;
    const resume = this.#piped?.hold();
    const { answerExperiment } = await import('../experiment/index.ts');
    const answer = await answerExperiment(experiment, this.#parts, signal);
    this.#printAbovePrompt(formatCheckedCauses(answer));
    resume?.();
  }

  #printHint(): void {
    const step = this.#words.steps.find(({ id }) => id === this.#step?.id);
    this.#write(formatHint(step, this.#hintsShown++).replaceAll('\n', '\r\n'));
  }

  #formatCheck(): string {
    if (this.#step === undefined) return 'There is no step left to check.';
    return `Not yet. ${this.#step.why?.replaceAll('`', '') ?? ''}`;
  }

  #resize(): void {
    const { columns = 80, rows = 24 } = this.#piped ? PIPED_SIZE : process.stdout;
    const { firstTerminal: terminal } = this.#words;
    this.#server.receive({ type: 'resize', terminal, columns, rows });
  }

  #shutDown(code: number): void {
    if (this.#isShutDown) return;
    this.#isShutDown = true;
    this.#experiment.abort();
    this.#server.close();
    this.#api?.close();
    if (process.stdin.isTTY) process.stdin.setRawMode(false);
    process.stdin.destroy();
    // Plain text ends without the last prompt.
    if (!this.#plain) this.#write('\r\n');
    process.exitCode = code;
  }

  #show(reply: LabReply): void {
    this.#piped?.handleReply(reply);
    if (reply.type === 'opened') this.#machines = reply.terminals;
    if (reply.type === 'clock') {
      this.#skippedUs = reply.clock.skippedUs ?? 0;
      this.#api?.followClock(reply.clock);
      const { isAsleep } = reply.clock;
      if (isAsleep && !this.#isAsleep)
        this.#printAbovePrompt('The lab is idle, so time is paused until you type.\n');
      this.#isAsleep = isAsleep;
    }
    if (reply.type === 'output' && reply.terminal === this.#words.firstTerminal) {
      this.#printOutput(reply.text);
    } else if (reply.type === 'shells') {
      this.#explainFreeze(reply.ssh?.[this.#words.firstTerminal]?.freeze);
    } else if (reply.type === 'scene') {
      this.#announceRules(reply.scene.rules ?? []);
    } else if (reply.type === 'steps') {
      this.#announce(reply.steps);
    } else if (reply.type === 'command' && reply.why) {
      const { why } = reply;
      // The lab is in the middle of a report.
      queueMicrotask(() => this.#isShutDown || this.#askWhy(why));
    } else if (reply.type === 'why') {
      this.#experiment.abort();
      this.#experiment = new AbortController();
      this.#printAbovePrompt(formatAnswer(reply.answer));
      if (reply.experiment) void this.#checkCause(reply.experiment);
    } else if (reply.type === 'http') {
      this.#api?.take(reply.piece);
    } else if (reply.type === 'entrances') {
      this.#api?.follow(reply.entrances);
    } else if (reply.type === 'crash') {
      process.stderr.write(`\nThe lab stopped: ${reply.message}\n`.replaceAll('\n', '\r\n'));
      this.#shutDown(1);
    }
  }

  #printOutput(text: string): void {
    this.#write(text);
    const held = this.#heldMessages;
    // Programs such as vi and watch draw on the alternate screen, which is lost when they exit.
    this.#heldMessages = isFullScreenAfter(text, held !== undefined) ? (held ?? '') : undefined;
    if (this.#heldMessages !== undefined) {
      this.#lastLine = '';
      return;
    }
    const visible = (this.#lastLine + text).split(LEAVE_FULL_SCREEN).at(-1)!;
    this.#lastLine = visible.slice(visible.lastIndexOf('\n') + 1);
    if (held) this.#printAbovePrompt(held);
  }

  /** Prints each step once, when it becomes the current step. */
  #announce(steps: readonly StepResult[]): void {
    if (steps.length === 0) return;
    const at = steps.findIndex(({ state }) => state === 'current');
    const step = this.#words.steps[at];
    const id = step?.id ?? 'done';
    this.#step = steps[at];
    if (id === this.#announced) return;
    this.#announced = id;
    this.#hintsShown = 0;
    this.#printAbovePrompt(formatStep(this.#words, at));
  }

  #announceRules(edits: readonly EditedRule[]): void {
    const text = formatRuleChanges(this.#edits, edits);
    this.#edits = edits;
    if (text !== '') this.#printAbovePrompt(text);
  }

  /** Prints lines above the one that is being typed. */
  #printAbovePrompt(text: string): void {
    if (this.#heldMessages !== undefined) {
      this.#heldMessages += text;
      return;
    }
    this.#write(`\r\u001b[K${text.replaceAll('\n', '\r\n')}${this.#lastLine}`);
  }
}
