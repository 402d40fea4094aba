/*
 * Drives a lab for a transcript as a reader would, with terminals, faults and waits.
 *
 *     ! open quorum [seed]        opens the lesson and boots its hosts
 *     ! open incident/NAME/CODE   opens an incident, with the cause that the attempt code selects
 *     ! on etcd-1                 selects the terminal for the following commands
 *     $ etcdctl put a b           types a line, waits for any shell's prompt and prints the output,
 *                                 followed by `… 5.0 s` if it took 0.1 s or more
 *     ! type etcdctl put a b      types a line without waiting
 *     ! keys ^C                   presses a key: ^C, ^D
 *     ! wait 10s                  advances time and prints any new terminal output
 *     ! power-off etcd-1          any fault: stop|start|restart|kill|freeze|thaw MACHINE UNIT,
 *                                 power-off|power-on|reboot|fill-disk|repair-disk MACHINE,
 *                                 remove-member MACHINE, slow-disk MACHINE MILLISECONDS,
 *                                 zone-off|zone-on ZONE, cut|mend FROM TO [one-way],
 *                                 slow FROM TO MILLISECONDS, lossy FROM TO PERCENT
 *     ! jump-calendar 366         moves the date on every host by that many days
 *     ! cluster                   prints one line for each control-plane host
 *     ! problems                  ranks the account's problems, and words the worst
 *     ! why pod/web -n shop       prints the chain from a symptom to its causes
 *     ! why cp-1 --at 01:30       the same, as of that time on the lab's clock
 *     ! why marks                 numbers the marks in the history
 *     ! why mark 2                explains one, as a click on it does
 *     ! check-causes              makes `why` check its causes by replay, as it does for a reader.
 *                                 That takes seconds, so it's the default only outside Vitest
 */
import { findLesson } from '../../labs/lessons/index.ts';
import type { Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import '../../labs/host/modules/preload.ts';
import { runPreloaded } from '../../labs/cluster/kernel/index.ts';
import { runExperiment } from '../../labs/host/experiment/index.ts';
import { prepareExperiment } from '../../labs/host/experiment/prepare.ts';
import type { LabCode } from '../../labs/host/experiment/trial.ts';
import { findIncidentLab } from '../../labs/host/incident/find-lab.ts';
import { Controls } from '../../labs/host/server/controls.ts';
import { findJumpProblem } from '../../labs/host/protocol/calendar.ts';
import type { Fault, WhyAnswer, WhyQuery } from '../../labs/host/protocol/protocol.ts';
import { findWhyQuery, parseWhyQuery } from '../../labs/host/reporter/why-query.ts';
import { formatWhy } from '../../labs/host/reporter/why-text.ts';
import { openPast } from '../../labs/host/reporter/kept-past.ts';
import { followCluster, type StateReader } from '../../labs/observers/state/index.ts';
import type { ClusterState } from '../../labs/observers/state/state-shape.ts';
import { explainOnTimeline, needsHistory } from '../../labs/observers/why/past/index.ts';
import { toolbox as kubernetesToolbox } from '../../labs/shell/kubernetes-programs.ts';
import { toolbox as etcdToolbox } from '../../labs/shell/programs.ts';
import { profile as etcdProfile } from '../../labs/topology/profiles/etcd-profile.ts';
import { profile as kubernetesProfile } from '../../labs/topology/profiles/kubernetes-profile.ts';
import { profile as vipProfile } from '../../labs/topology/profiles/kubernetes-vip-profile.ts';
import { Session } from '../../labs/host/session.ts';
import { clusterLines } from './cluster-lines.ts';
import { replayHistory } from './driver-history.ts';
import { problemLines } from './problem-lines.ts';

const MILLISECOND = 1_000;
const SECOND = 1_000 * MILLISECOND;
/** The timeout for one command, in virtual time. */
const COMMAND_TIMEOUT_US = 1_200 * SECOND;
/** These attach after the shell's first prompt, so a reader presses Enter to get another. */
const ATTACHES = /^kubectl (run|debug|attach) .*(-it|-ti|--tty)\b/;
const ATTACH_WAIT_US = 20 * SECOND;

const parts = {
  etcd: { profile: etcdProfile, toolbox: etcdToolbox },
  kubernetes: { profile: kubernetesProfile, toolbox: kubernetesToolbox },
  'kubernetes-vip': { profile: vipProfile, toolbox: kubernetesToolbox },
};

export class LabDriver {
  #session: Session | undefined;
  #readState: StateReader | undefined;
  #code: LabCode | undefined;
  #terminal = 'workstation';
  #checksCauses = process.env['VITEST'] === undefined;

  run(line: string): string[] {
    if (line.startsWith('$ ')) return this.#command(line.slice(2));
    const [verb = '', ...words] = line.slice(1).trim().split(/\s+/);
    const rest = line.slice(1).trim().slice(verb.length).trim();
    switch (verb) {
      case 'open':
        return this.#open(words);
      case 'on':
        this.#terminal = rest;
        this.#output();
        return [];
      case 'type':
        this.#type(`${rest}\r`);
        return [];
      case 'keys':
        this.#type(rest === '^C' ? '\u0003' : '\u0004');
        return this.#output();
      case 'wait':
        return this.#wait(rest);
      case 'jump-calendar':
        return this.#jump(Number(rest));
      case 'why':
        return this.#printWhy(parseWhyQuery(words));
      case 'check-causes':
        this.#checksCauses = true;
        return [];
      case 'problems':
        return problemLines(this.cluster, this.#readState);
      case 'cluster':
        return clusterLines(this.#opened.takeScene());
      default:
        this.inject(parseFault(verb, words));
        return [];
    }
  }

  /** The rules' answer. Unlike a page or a terminal, it answers during an incident too. */
  why(query: WhyQuery): WhyAnswer {
    const timeline = {
      cluster: this.cluster,
      read: this.#readState!,
      isIncident: false,
      history: needsHistory(query) ? replayHistory(this.session) : undefined,
      ...openPast(this.session),
    };
    return runPreloaded(explainOnTimeline(timeline, query));
  }

  /** What a reader ends up seeing, once replays have checked the causes. */
  check(ruled: WhyAnswer): WhyAnswer {
    const lab = { cluster: this.cluster, read: this.#readState!, isIncident: false };
    const { answer, experiment } = prepareExperiment(this.session, lab, ruled);
    return experiment ? runPreloaded(runExperiment(this.#code!, experiment)) : answer;
  }

  #printWhy(query: WhyQuery): string[] {
    const answer = this.why(query);
    return formatWhy(this.#checksCauses ? this.check(answer) : answer);
  }

  inject(fault: Fault): void {
    this.#opened.input({ type: 'fault', fault });
  }

  get state(): ClusterState {
    return this.#readState!();
  }

  get session(): Session {
    return this.#opened;
  }

  get cluster(): Session['cluster'] {
    return this.#opened.cluster;
  }

  get #opened(): Session {
    if (this.#session === undefined) throw new Error('a transcript begins with `! open LESSON`');
    return this.#session;
  }

  #open([id = '', seed]: readonly string[]): string[] {
    const lesson = findLesson(id) ?? findIncidentLab(id);
    if (lesson === undefined) throw new Error(`there is no lesson named '${id}'`);
    return this.openLesson(lesson, seed);
  }

  /** Opens a custom lesson, for a cluster that none of the course's lessons starts with. */
  openLesson(lesson: Lesson, seed?: string): string[] {
    const { profile, toolbox } = parts[lesson.topology.profile];
    this.#code = { lesson, profile, toolbox };
    this.#session = new Session({ lesson, profile, ...(seed !== undefined && { seed }) });
    runPreloaded(this.#session.boot());
    const startReading = followCluster(this.#session.cluster);
    runPreloaded(this.#session.complete(toolbox, Controls));
    this.#readState = startReading();
    this.#output();
    return [];
  }

  #command(line: string): string[] {
    const session = this.#opened;
    this.#output();
    const ended = session.endedCommands(this.#terminal);
    const { tty } = this.cluster.consoles.get(this.#terminal)!;
    const used = tty.mainPrompts.at(-1);
    // The console's own command goes on while a shell in a pod, or over ssh, takes commands.
    const isAtNewPrompt = (): boolean =>
      tty.mainPrompts.at(-1) !== used && tty.mainPrompts.at(-1)!.number === tty.prompt;
    const startUs = session.nowUs;
    this.#type(`${line}\r`);
    let stepUs = MILLISECOND;
    let enterUs = ATTACHES.test(line) ? startUs + ATTACH_WAIT_US : Infinity;
    while (session.endedCommands(this.#terminal) === ended && !isAtNewPrompt()) {
      if (session.nowUs - startUs > COMMAND_TIMEOUT_US) throw new Error(`'${line}' did not finish`);
      session.advance(session.nowUs + stepUs, Number.MAX_SAFE_INTEGER);
      stepUs = 10 * MILLISECOND;
      if (session.nowUs < enterUs || session.endedCommands(this.#terminal) !== ended) continue;
      this.#type('\r');
      enterUs = Infinity;
    }
    const isNested = session.endedCommands(this.#terminal) === ended;
    const endUs = isNested ? session.nowUs : (session.commands.at(-1)?.atUs ?? startUs);
    const tookUs = endUs - startUs;
    session.advance(session.nowUs, Number.MAX_SAFE_INTEGER);
    const output = this.#output().slice(1);
    // Output without a final newline shares its last line with the next prompt.
    const [last, prompt] = [output.pop() ?? '', stripControls(tty.mainPrompts.at(-1)?.text ?? '')];
    if (last !== prompt && last.endsWith(prompt)) output.push(last.slice(0, -prompt.length));
    if (tookUs >= SECOND / 10) output.push(`… ${(tookUs / SECOND).toFixed(1)} s`);
    const ran = session.commands.at(-1);
    const query = ran?.line === line && findWhyQuery(line, ran.code);
    return query ? [...output, ...this.#printWhy(query)] : output;
  }

  #jump(days: number): string[] {
    const problem = findJumpProblem(days, this.#opened.cluster.kernel.calendar.skippedUs);
    if (problem !== undefined) throw new Error(problem);
    this.#opened.input({ type: 'fault', fault: { kind: 'jump-calendar', days } });
    return [];
  }

  #type(text: string): void {
    this.#opened.input({ type: 'type', terminal: this.#terminal, text });
  }

  #wait(time: string): string[] {
    const match = /^(\d+(?:\.\d+)?)(ms|s)$/.exec(time);
    if (!match) throw new Error(`'${time}' is not a duration: use 500ms or 10s`);
    const forUs = Math.round(Number(match[1]) * (match[2] === 's' ? SECOND : MILLISECOND));
    const session = this.#opened;
    session.advance(session.nowUs + forUs, Number.MAX_SAFE_INTEGER);
    return this.#output().filter((line) => line !== '');
  }

  /** The terminal's output since the last call, as lines without escape sequences. */
  #output(): string[] {
    const text = this.#opened.takeOutput(this.#terminal);
    return stripControls(text).split('\n');
  }
}

function stripControls(text: string): string {
  // eslint-disable-next-line no-control-regex -- escape sequences are what is to be removed
  return text.replace(/\u001b(\[[0-9;?]*[A-Za-z]|\][^\u0007]*\u0007|[=>])/g, '').replace(/\r/g, '');
}

function parseFault(verb: string, [machine = '', second = '', third]: readonly string[]): Fault {
  const unit = second || 'etcd';
  switch (verb) {
    case 'stop':
    case 'start':
    case 'restart':
      return { kind: verb, machine, unit };
    case 'kill':
      return { kind: 'kill', machine, unit, signal: 'SIGKILL' };
    case 'freeze':
      return { kind: 'kill', machine, unit, signal: 'SIGSTOP' };
    case 'thaw':
      return { kind: 'kill', machine, unit, signal: 'SIGCONT' };
    case 'power-off':
    case 'power-on':
    case 'reboot':
    case 'fill-disk':
    case 'repair-disk':
    case 'remove-member':
      return { kind: verb, machine };
    case 'slow-disk':
      return { kind: verb, machine, syncMs: Number(second) };
    case 'slow':
      return { kind: verb, from: machine, to: second, delayMs: Number(third) };
    case 'lossy':
      return { kind: verb, from: machine, to: second, percent: Number(third) };
    case 'zone-off':
    case 'zone-on':
      return { kind: verb, zone: machine };
    case 'cut':
    case 'mend':
      return { kind: verb, from: machine, to: second, isOneWay: third === 'one-way' };
    default:
      throw new Error(`'! ${verb}' is not known`);
  }
}
