/*
 * Checks a fix by behaviour. The cluster must work, without a harmful shortcut, and must still work
 * after the repaired component restarts, the repaired hosts reboot, and the application's pods are
 * replaced.
 */
import {
  after,
  Condition,
  SECOND,
  select,
  sleep,
  type Process,
  type Task,
} from '../../cluster/kernel/index.ts';
import type { Machine } from '../../cluster/machine/index.ts';
import type { Restart, Scenario } from '../../incidents/incident.ts';
import { reboot } from '../../incidents/lines/restarts.ts';
import {
  replacePods,
  standardExpectations,
  standardShortcutsFor,
} from '../../incidents/standard-checks.ts';
import { isExpectation, type Expectation } from '../../lessons/kit/definition/expectation.ts';
import {
  commandOf,
  isFault,
  isSavedFile,
  machineOf,
  type HostCommand,
} from '../../topology/action.ts';
import type { Cluster } from '../../topology/cluster.ts';
import { generationOf } from '../../topology/generations.ts';
import { applyHidden } from '../player/hidden.ts';
import type { CheckState } from '../protocol/incident.ts';
import type { Expectations } from '../steps/expectations.ts';
import type { BackOffs } from '../waits/back-offs.ts';
import { trackRepairedHosts } from './repaired-hosts.ts';
import { STEADY_US, type RequestHistory } from './request-history.ts';
import type { SideEffects } from './side-effects/index.ts';
import type { Workarounds } from './side-effects/workarounds/index.ts';

/** How long a fix gets to take effect. */
const FIX_TIMEOUT_US = 120 * SECOND;
/** The longest back-off is a controller's, at 1,000 seconds. */
const BACK_OFF_TIMEOUT_US = 1_000 * SECOND;
/** A container that crashed during the incident can be in a five-minute back-off. */
const RESTART_TIMEOUT_US = 360 * SECOND;
const RETRY_US = 5 * SECOND;
const LINE_TIMEOUT_US = 200 * SECOND;
/** Longer than any request's timeout, so that requests in flight finish during this wait. */
const IN_FLIGHT_US = 6 * SECOND;

const BACK_OFF =
  'A component is in a back-off, so if you’ve just fixed it, check again in a few minutes.';
const REPAIR_AGAIN = 'Repair it again, in a way that lasts.';
const SSH_CLOSED = 'You’ll need to `ssh` in again.';
const RELAPSED = 'An earlier check brought the fault back, so you may need to repair it again.';

export interface CheckContext {
  readonly cluster: Cluster;
  readonly scenario: Scenario;
  /** The host that runs the check's commands, out of reach of the reader's kubeconfig and shell. */
  readonly host: Machine;
  readonly customers: RequestHistory;
  readonly api: RequestHistory;
  readonly backOffs: BackOffs;
  /** Only if an expectation asserts facts. */
  readonly facts: Expectations | undefined;
  readonly sideEffects: SideEffects | undefined;
  readonly workarounds: Workarounds | undefined;
}

export class Check {
  state: CheckState = { state: 'idle' };
  readonly changed = new Condition();
  /** Set while a check runs. */
  process: Process | undefined;
  /** True while the check itself disturbs the cluster. */
  isRestarting = false;
  /** The number of checks that didn't pass. */
  failures = 0;
  /** A refusal says what to do instead, so it counts as a hint. */
  hasRefused = false;
  /** The simulated time that all finished checks took. */
  spentUs = 0;
  /**
   * The check's own commands that malfunctioned: restart commands that failed, and shortcut tests
   * that exited with a code above 1. Either could let a bad fix pass, so the tests require this
   * list to be empty after the reference fix.
   */
  readonly brokenLines: string[] = [];
  readonly #setting: CheckContext;
  readonly #onVerdict: (state: CheckState) => void;
  readonly #findRepairedHosts: () => string[];
  /** Failed customer requests that aren't the reader's doing. */
  #excusedFailures: number;
  #hasRelapsed = false;

  constructor(setting: CheckContext, onVerdict: (state: CheckState) => void) {
    this.#setting = setting;
    this.#onVerdict = onVerdict;
    this.#findRepairedHosts = trackRepairedHosts(setting.cluster);
    this.#excusedFailures = setting.customers.failures;
  }

  /** Does nothing if a check is running, or one has passed. */
  start(): void {
    if (this.process !== undefined || this.state.state === 'passed') return;
    this.#set({ state: 'running', message: 'Testing requests, nodes and workloads' });
    const program = (): Task<number> => this.#run();
    this.process = this.#setting.host.systemd.spawn({ program, argv: ['check'], streams: [] });
  }

  *#run(): Task<number> {
    const { kernel } = this.#setting.cluster;
    const startUs = kernel.nowUs;
    const verdict = yield* this.#judge();
    this.spentUs += kernel.nowUs - startUs;
    this.process = undefined;
    this.#hasRelapsed ||= verdict.state === 'relapsed';
    this.hasRefused ||= verdict.state === 'refused';
    if (verdict.state !== 'passed') this.failures++;
    this.#set(verdict);
    this.#onVerdict(verdict);
    return 0;
  }

  *#judge(): Task<CheckState> {
    const { cause, incident } = this.#setting.scenario;
    const problem = yield* this.#awaitFix();
    if (problem !== undefined) return { state: 'failed', message: problem };
    const own = [...(cause.shortcuts ?? []), ...(incident.shortcuts ?? [])];
    for (const { when, reason } of [...own, ...standardShortcutsFor(incident.id)]) {
      const code = yield* this.#runLine(when);
      if (code === 0) return { state: 'refused', message: reason };
      if (code !== 1) this.brokenLines.push(when);
    }
    const harm = this.#setting.sideEffects?.find();
    if (harm !== undefined) return { state: 'refused', message: harm };
    for (const restart of this.#planRestarts()) {
      const relapse = yield* this.#restart(restart);
      if (relapse === undefined) continue;
      const action = restart.title[0]!.toLowerCase() + restart.title.slice(1);
      const isReboot = restart.run.some((step) => typeof step === 'object' && 'kind' in step);
      const next = isReboot ? `${REPAIR_AGAIN} ${SSH_CLOSED}` : REPAIR_AGAIN;
      const message = `The fault came back after ${action}. ${relapse} ${next}`;
      return { state: 'relapsed', message };
    }
    // This comes last, because a relapse shows what's wrong with a workaround better than a rule.
    const workaround = this.#setting.workarounds?.find();
    if (workaround !== undefined) return { state: 'refused', message: workaround };
    return { state: 'passed', message: 'The cluster works, and the fix survives a restart.' };
  }

  /** Hosts reboot one at a time, so that an HA cluster keeps its quorum. */
  #planRestarts(): Restart[] {
    const { cluster, scenario } = this.#setting;
    const own = scenario.cause.restart ? [scenario.cause.restart] : [];
    const rebooted = new Set(own.flatMap(findRebootedHosts));
    const hosts = generationOf(cluster.topology).checkRebootsHosts ? this.#findRepairedHosts() : [];
    return [...own, ...hosts.filter((host) => !rebooted.has(host)).map(reboot), replacePods];
  }

  /** Returns the remaining problem, with any advice, if the fix doesn't take effect. */
  *#awaitFix(): Task<string | undefined> {
    const { backOffs, cluster, scenario } = this.#setting;
    const { retry } = scenario.incident;
    const { kernel, topology } = cluster;
    const startUs = kernel.nowUs;
    const isDelayed = (): boolean => !retry && backOffs.isDelaying(startUs, kernel.nowUs);
    if (retry && (yield* this.#runLine(retry)) !== 0) this.brokenLines.push(retry);
    yield* sleep(IN_FLIGHT_US);
    let problem = yield* this.#awaitHealth(FIX_TIMEOUT_US);
    if (problem !== undefined && generationOf(topology).checkAwaitsBackOffs && isDelayed()) {
      this.#set({ state: 'running', message: 'Waiting for a component to retry after a back-off' });
      problem = yield* this.#awaitHealth(BACK_OFF_TIMEOUT_US, isDelayed);
    }
    if (problem === undefined) return undefined;
    if (this.#hasRelapsed) return `${problem} ${RELAPSED}`;
    return backOffs.hasRetryPending(startUs, kernel.nowUs) ? `${problem} ${BACK_OFF}` : problem;
  }

  *#restart({ run, title }: Restart): Task<string | undefined> {
    const { cluster, customers } = this.#setting;
    const failures = customers.failures;
    this.#setRestarting(true);
    this.#set({ state: 'running', message: title });
    let problem: string | undefined;
    for (const step of run) {
      if (isExpectation(step)) {
        if (!(yield* this.#isMet(step))) problem ??= step.otherwise;
      } else if (isFault(step) || isSavedFile(step)) applyHidden(cluster, step);
      else if ((yield* this.#runLine(step)) !== 0) this.brokenLines.push(commandOf(step)!);
    }
    yield* sleep(STEADY_US);
    problem ??= yield* this.#awaitHealth(RESTART_TIMEOUT_US);
    this.#setRestarting(false);
    this.#excusedFailures += customers.failures - failures;
    return problem;
  }

  /** Returns the remaining problem if the cluster isn't healthy by the timeout. */
  *#awaitHealth(timeoutUs: number, canWaitingHelp = (): boolean => true): Task<string | undefined> {
    const { kernel } = this.#setting.cluster;
    const deadlineUs = kernel.nowUs + timeoutUs;
    for (;;) {
      // Testing the expectations takes time, and a late rollout can make requests fail meanwhile.
      // So the requests are checked again afterwards.
      const problem =
        this.#findFailingRequests() ??
        (yield* this.#findUnmetExpectation()) ??
        this.#findFailingRequests();
      if (problem === undefined || kernel.nowUs >= deadlineUs || !canWaitingHelp()) return problem;
      yield* sleep(RETRY_US);
    }
  }

  #findFailingRequests(): string | undefined {
    const { api, cluster, customers } = this.#setting;
    const failing = Object.entries({ Customer: customers, API: api }).flatMap(([kind, history]) => {
      const error = history.recentError(cluster.kernel.nowUs);
      return error === undefined ? [] : `${kind} requests are failing (${error}).`;
    });
    return failing.join(' ') || undefined;
  }

  *#findUnmetExpectation(): Task<string | undefined> {
    const { cluster, scenario } = this.#setting;
    const expectations = [
      ...(scenario.incident.expectations ?? []),
      ...(scenario.cause.expectations ?? []),
      ...standardExpectations(cluster.topology),
    ];
    for (const expectation of expectations) {
      if (!(yield* this.#isMet(expectation))) return expectation.otherwise;
    }
    return undefined;
  }

  *#isMet(expectation: Expectation): Task<boolean> {
    if ('asserts' in expectation) return this.#setting.facts!.hold(expectation.asserts);
    return (yield* this.#runLine(expectation.run)) === 0;
  }

  /** Runs a shell line and returns its exit code, or undefined if it has none. */
  *#runLine(line: string | HostCommand): Task<number | undefined> {
    const { cluster, customers, host } = this.#setting;
    const failures = customers.failures - this.#excusedFailures;
    const name = machineOf(line);
    const machine = name === undefined ? host : cluster.machine(name);
    const script = `cd; FAILED_REQUESTS=${failures}\n${commandOf(line)}`;
    const shell = machine.isOn ? cluster.runLine(machine, script) : undefined;
    if (!shell) return undefined;
    const first = yield* select({ exited: shell.exited, late: after(LINE_TIMEOUT_US) });
    if (first.which === 'late') shell.signal('SIGKILL');
    return shell.exit?.code;
  }

  #setRestarting(isRestarting: boolean): void {
    const { api, customers } = this.#setting;
    this.isRestarting = isRestarting;
    for (const { downtime } of [api, customers]) downtime.isExcused = isRestarting;
  }

  #set(state: CheckState): void {
    this.state = state;
    this.changed.notify();
  }
}

/** The scenario's own, including those of its restart. */
export function listExpectations({ cause, incident }: Scenario): Expectation[] {
  const steps = cause.restart?.run.filter(isExpectation) ?? [];
  return [...(incident.expectations ?? []), ...(cause.expectations ?? []), ...steps];
}

function findRebootedHosts({ run }: Restart): string[] {
  return run.flatMap((step) =>
    typeof step === 'object' && 'kind' in step && step.kind === 'reboot' ? step.machine : [],
  );
}
