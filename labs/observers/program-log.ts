/*
 * Records the programs that the reader runs, for a lesson's checks. It sees processes rather than
 * command lines, so it makes no difference whether an alias, a loop, a script or ssh started one.
 */
import {
  SECOND,
  unmetered,
  type Connection,
  type Destination,
  type Message,
  type Process,
  type ProgramTap,
  type Tap,
} from '../cluster/kernel/index.ts';
import { baseName } from '../cluster/machine/index.ts';
import type { Cluster } from '../topology/cluster.ts';
import { isStreamMessage } from './requests/stream-message.ts';
import type { Scene } from './scene-shape.ts';
import { takeScene } from './scene.ts';
import { ScreenLog } from './screen-log.ts';

export interface StartedProgram {
  /**
   * The program's name and expanded arguments, joined by spaces. For kubectl and etcdctl, they have
   * one form: the subcommand, operands, flags as `--name=value`, then `--` and what follows it.
   */
  readonly command: string;
  /** The host that it ran on. For a shell inside a pod, that's the pod's node. */
  readonly machine: string;
  readonly isInPod?: boolean;
  /** That pod's IP address. */
  readonly podAddress?: string | undefined;
  readonly startedUs: number;
}

export interface SentRequest {
  readonly method: string;
  /** Includes the query string. */
  readonly path: string;
  /** Empty if there was none, or if it was too long to keep. */
  readonly body: string;
  /** Absent if no response was sent. */
  status?: number;
}

interface Activity {
  /** The start of what it printed, to stdout and stderr. */
  output: string;
  /** The IP addresses that it tried to connect to. */
  readonly addresses: string[];
  /** The same, with their ports. */
  readonly destinations?: Destination[];
  /** Its first HTTP requests. */
  readonly requests: SentRequest[];
}

export interface ProgramRun extends StartedProgram, Readonly<Activity> {
  /** When it exited. */
  readonly atUs: number;
  readonly code: number;
  /** The cluster when it exited. */
  readonly scene: Scene;
  /** What the reader saw of its output, after any pipes. Only the latest programs keep it. */
  readonly shown?: () => string;
}

export const PROGRAMS_KEPT = 1_000;
/** A line keeps its first and last programs, so that a loop can't push out earlier work. */
export const PROGRAMS_PER_LINE = 100;
/** The limit for a command, a program's output, and a request's body. */
const TEXT_MAX_CHARS = 4_000;
/** The limit for a program's addresses, and for its requests with each method. */
const TRAFFIC_MAX_ENTRIES = 12;

export class ProgramLog implements ProgramTap, Tap {
  readonly finished: ProgramRun[] = [];
  readonly screen: ScreenLog;
  /** Called for each program that exits, apart from local ones in a long, tight loop. */
  onExit: ((run: ProgramRun) => void) | undefined;
  readonly #cluster: Cluster;
  readonly #activities = new WeakMap<Process, Activity>();
  readonly #open = new WeakMap<Connection, Map<number, SentRequest>>();
  /** The input that started each run. */
  readonly #inputs = new WeakMap<ProgramRun, number | undefined>();
  #lastLineUs = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.screen = new ScreenLog(cluster);
    cluster.kernel.programTap = this;
    cluster.kernel.network.taps.push(this);
  }

  running(): StartedProgram[] {
    return [...this.#cluster.machines.values()].flatMap(({ processes }) =>
      [...processes.values()].filter(isReaders).map(describe),
    );
  }

  /** A line of builtins, such as `kill`, counts as a run of bash, so that its effect is seen. */
  noteLine({
    atUs,
    code,
    machine,
    scene,
  }: Pick<ProgramRun, 'atUs' | 'code' | 'machine' | 'scene'>) {
    if ((this.finished.at(-1)?.atUs ?? 0) <= this.#lastLineUs) {
      this.#add({ ...noActivity(), command: 'bash', machine, startedUs: atUs, atUs, code, scene });
    }
    this.#lastLineUs = atUs;
  }

  exited(process: Process): void {
    if (!isReaders(process)) return;
    const { cause, exit, nowUs: atUs } = process;
    const input = cause?.inputs[0];
    const siblings = this.finished.filter((one) => cause && this.#inputs.get(one) === input);
    let scene: Scene | undefined;
    if (siblings.length >= PROGRAMS_PER_LINE) {
      this.finished.splice(this.finished.indexOf(siblings[PROGRAMS_PER_LINE / 2]!), 1);
      // A snapshot for every turn of a tight loop would slow the lab down.
      scene = siblings.at(-1)!.scene;
    }
    if (!scene || atUs - scene.atUs > SECOND) unmetered(() => (scene = takeScene(this.#cluster)));
    const activity = this.#activityOf(process);
    const ending = { atUs, code: exit!.code, scene: scene!, shown: this.screen.exited(process) };
    const run = { ...describe(process), ...activity, ...ending };
    this.#inputs.set(run, input);
    this.#add(run);
  }

  wrote(process: Process, text: string): void {
    const activity = this.#activityOf(process);
    if (isReaders(process)) this.screen.wrote(process);
    activity.output += startOf(text, TEXT_MAX_CHARS - activity.output.length);
  }

  dialling(process: Process, { address, port }: Destination): void {
    if (!process.isTyped) return;
    const { addresses, destinations } = this.#activityOf(process);
    if (addresses.length >= TRAFFIC_MAX_ENTRIES) return;
    addresses.push(address);
    destinations?.push({ address, port });
  }

  sent(from: Connection, to: Connection, { body }: Message): void {
    if (!(from.process.isTyped || to.process.isTyped) || !isStreamMessage(body)) return;
    const { frame, stream } = body;
    const answered = frame?.response && this.#open.get(to)?.get(stream);
    if (answered) answered.status = frame.response.status;
    if (!frame?.request || !from.process.isTyped) return;
    const { method, path } = frame.request;
    const { requests } = this.#activityOf(from.process);
    if (requests.filter((one) => one.method === method).length >= TRAFFIC_MAX_ENTRIES) return;
    const { data } = frame;
    const isKept = typeof data === 'string' && data.length <= TEXT_MAX_CHARS;
    const request = { method, path: startOf(path), body: isKept ? data : '' };
    requests.push(request);
    this.#open.set(from, (this.#open.get(from) ?? new Map()).set(stream, request));
  }

  dialled(): void {}

  datagram(): void {}

  ended(): void {}

  #add(run: ProgramRun): void {
    if (this.finished.push(run) > PROGRAMS_KEPT) this.finished.shift();
    const isTightLoop = run.scene.atUs < run.atUs && run.addresses.length === 0;
    if (!isTightLoop) unmetered(() => this.onExit?.(run));
  }

  #activityOf(process: Process): Activity {
    if (!this.#activities.has(process)) this.#activities.set(process, noActivity());
    return this.#activities.get(process)!;
  }
}

function noActivity(): Activity {
  return { output: '', addresses: [], destinations: [], requests: [] };
}

function isReaders({ cause, command, isTyped }: Process): boolean {
  return isTyped && command.length > 0 && !cause?.isHidden;
}

function describe({ command, host, isolation, startedAtUs }: Process): StartedProgram {
  return {
    command: startOf([baseName(command[0]!), ...command.slice(1)].join(' ')),
    machine: host.name,
    isInPod: isolation !== undefined,
    podAddress: isolation?.netns.addresses[0],
    startedUs: startedAtUs,
  };
}

/** Copies what it keeps, because a slice would hold the whole of a long text in memory. */
function startOf(text: string, length = TEXT_MAX_CHARS): string {
  return text.length <= length ? text : [...text.slice(0, length)].join('');
}
