import { SECOND, type HostTask, type TraceEvent } from '../../cluster/kernel/index.ts';
import { placeholdersOf } from '../../cluster/machine/index.ts';
import type { Machine } from '../../cluster/machine/index.ts';
import {
  explainDistraction,
  findDistraction,
  installDistraction,
  type Distraction,
} from '../../incidents/distractions.ts';
import { splitChange, type Scenario } from '../../incidents/incident.ts';
import { deployShop } from '../../incidents/shop.ts';
import { asLine } from '../../topology/action.ts';
import type { Cluster } from '../../topology/cluster.ts';
import { generationOf } from '../../topology/generations.ts';
import { machinesOf } from '../../topology/spec.ts';
import { playSetup } from '../player/hidden.ts';
import type {
  CheckState,
  IncidentBrief,
  IncidentReply,
  IncidentStatus,
  Sample,
  Setbacks,
  TimelineEntry,
} from '../protocol/incident.ts';
import { HINT_COUNT, type Score } from '../protocol/incident-result.ts';
import { loadExpectations } from '../steps/load-expectations.ts';
import { BackOffs } from '../waits/back-offs.ts';
import { Check, listExpectations, type CheckContext } from './check.ts';
import { formatVerdict, incidentCommand } from './command.ts';
import { Followers } from './followers.ts';
import {
  API_PERIOD_US,
  apiTraffic,
  CUSTOMER_PERIOD_US,
  customerTraffic,
  extendCertificate,
} from './monitor.ts';
import { RequestHistory } from './request-history.ts';
import { SideEffects } from './side-effects/index.ts';
import { Workarounds } from './side-effects/workarounds/index.ts';

const MONITOR_ADDRESS = '10.0.0.6';
const KUBECONFIG = '/root/.kube/config';
const SETTLE_US = 10 * SECOND;
const PAGE_AFTER_SECONDS = 90;
const LINE_TIMEOUT_US = 900 * SECOND;
/** Beyond this many entries, further commands and outages are left out of the timeline. */
const TIMELINE_ENTRIES_MAX = 500;

const verdictEntries = {
  passed: 'The check passes.',
  failed: 'The check fails.',
  refused: 'The check refuses a shortcut.',
  relapsed: 'The check fails after a restart.',
};

/** One attempt at an incident, from the injection of its cause to the passed check. */
export class IncidentRun {
  readonly scenario: Scenario;
  readonly customers = this.#history('Customer');
  readonly api = this.#history('API');
  readonly followers: Followers;
  /** `check` and `brief` are set when the reader is paged, before `start` returns. */
  check!: Check;
  brief!: IncidentBrief;
  /** When the injection of the cause began. */
  injectedUs = 0;
  hintsShown = 0;
  isSolutionShown = false;
  /** Set when the check passes. It knows only the help that was used in a terminal. */
  score: Score | undefined;
  /** The array is replaced on every change, so that changes can be detected by identity. */
  timeline: readonly TimelineEntry[] = [];
  readonly #cluster: Cluster;
  readonly #distraction: Distraction | undefined;
  readonly #backOffs = new BackOffs();
  /** Outages that the check's own restarts caused. They count only if the fix relapses. */
  readonly #restartOutages = new Map<string, TimelineEntry>();
  #resolvedUs: number | undefined;
  #sent: { status?: IncidentStatus; timeline?: readonly TimelineEntry[] } = {};

  private constructor(cluster: Cluster, scenario: Scenario) {
    this.#cluster = cluster;
    this.scenario = scenario;
    this.followers = new Followers(cluster);
    this.#distraction = findDistraction(scenario.incident, cluster.topology);
    cluster.kernel.backOffs = this.#backOffs;
  }

  /**
   * Deploys the shop and breaks the cluster. These commands aren't shown in a terminal or recorded.
   * They can take many seconds on a slow device, so `between` is called regularly.
   */
  static *start(cluster: Cluster, scenario: Scenario, between?: () => void): HostTask<IncidentRun> {
    const run = new IncidentRun(cluster, scenario);
    const { kernel, topology } = cluster;
    const distraction = run.#distraction ? installDistraction(run.#distraction, topology) : [];
    const setup = [...distraction, ...deployShop, ...(scenario.incident.setup ?? [])];
    yield* playSetup(cluster, setup, { timeoutUs: LINE_TIMEOUT_US, between });
    const assertsFacts = listExpectations(scenario).some((one) => 'asserts' in one);
    const facts = assertsFacts ? yield* loadExpectations(cluster) : undefined;
    facts?.start();
    yield* kernel.runTask(kernel.nowUs + SETTLE_US, between);
    const host = cluster.addOutsideHost('monitor', MONITOR_ADDRESS);
    extendCertificate(host, KUBECONFIG);
    run.#startMonitor(host);
    yield* kernel.runTask(kernel.nowUs + SETTLE_US, between);
    // A team's own fix may need what the course's incidents refuse.
    const isAudited =
      generationOf(topology).checkFindsSideEffects && !scenario.incident.id.startsWith('team/');
    const sideEffects = isAudited ? new SideEffects(cluster) : undefined;
    const workarounds =
      isAudited && generationOf(topology).checkRefusesWorkarounds
        ? new Workarounds(cluster, scenario.cause.canChangeStay ?? false)
        : undefined;
    yield* run.#inject(between);
    sideEffects?.excuseCause();
    workarounds?.notePage();
    run.#page(host, { facts, sideEffects, workarounds });
    return run;
  }

  get status(): IncidentStatus {
    return {
      customers: this.customers.samples,
      api: this.api.samples,
      customerLevels: this.customers.levels.changes,
      apiLevels: this.api.levels.changes,
      check: this.check.state,
      hintsShown: this.hintsShown,
      isSolutionShown: this.isSolutionShown,
      ...(this.score?.setbacks && { setbacks: this.score.setbacks }),
      ...(this.#resolvedUs !== undefined && { resolvedUs: this.#resolvedUs }),
    };
  }

  get setbacks(): Setbacks {
    const downtimeSeconds = {
      customers: (this.customers.downtime.failures * CUSTOMER_PERIOD_US) / SECOND,
      api: (this.api.downtime.failures * API_PERIOD_US) / SECOND,
    };
    const loneFailures = this.customers.downtime.loneFailures + this.api.downtime.loneFailures;
    return { failedChecks: this.check.failures, downtimeSeconds, loneFailures };
  }

  /** Returns a reply for the status and for the timeline, if they changed since the last call. */
  takeReplies(): IncidentReply[] {
    const { status, timeline } = this;
    const sent = this.#sent;
    this.#sent = { status, timeline };
    const fields = Object.keys(status) as (keyof IncidentStatus)[];
    const replies: IncidentReply[] = [];
    if (timeline !== sent.timeline) replies.push({ type: 'incident-timeline', timeline });
    if (fields.some((field) => status[field] !== sent.status?.[field])) {
      replies.push({
        type: 'incident-status',
        status: { ...status, setbacksSoFar: this.setbacks },
      });
    }
    return replies;
  }

  #startMonitor(host: Machine): void {
    const workers = machinesOf(this.#cluster.topology, 'worker').map(({ address }) => address);
    const kubeconfig = this.scenario.incident.apiKubeconfig ?? KUBECONFIG;
    const programs = [customerTraffic(workers, this.customers), apiTraffic(kubeconfig, this.api)];
    for (const program of programs) host.systemd.spawn({ program, argv: ['monitor'], streams: [] });
  }

  *#inject(between?: () => void): HostTask {
    const { inject, pageAfterSeconds = PAGE_AFTER_SECONDS } = this.scenario.cause;
    const { kernel } = this.#cluster;
    this.injectedUs = kernel.nowUs;
    for (const { run, note } of inject.map(splitChange)) {
      if (note !== undefined) this.#note({ atUs: kernel.nowUs, kind: 'cause', text: note });
      yield* playSetup(this.#cluster, [run], { timeoutUs: LINE_TIMEOUT_US, between });
    }
    yield* kernel.runTask(kernel.nowUs + pageAfterSeconds * SECOND, between);
  }

  #page(host: Machine, audits: Pick<CheckContext, 'facts' | 'sideEffects' | 'workarounds'>): void {
    const { api, customers, scenario } = this;
    const cluster = this.#cluster;
    const { kernel } = cluster;
    this.brief = briefOf(scenario, kernel.nowUs, this.#distraction);
    const { impact, intermittent = [] } = scenario.cause;
    customers.downtime.start(impact.customers, intermittent.includes('customers'));
    api.downtime.start(impact.api, intermittent.includes('api'));
    const backOffs = this.#backOffs;
    const context = { cluster, scenario, host, customers, api, backOffs, ...audits };
    this.check = new Check(context, (verdict) => {
      this.#noteVerdict(verdict);
      this.followers.printVerdict((columns) => formatVerdict(this, columns).join(''));
    });
    this.#note({ atUs: kernel.nowUs, kind: 'monitor', text: 'You’re paged.', label: 'paged' });
    placeholdersOf(kernel).isLocked = true;
    const programs = new Map([['/usr/local/bin/incident', incidentCommand(this)]]);
    for (const machine of cluster.machines.values()) machine.addPrograms(programs);
    kernel.trace.observe((event) => this.#noteCommand(event));
  }

  #history(kind: string): RequestHistory {
    return new RequestHistory(({ atUs, error }: Sample) => {
      const change = error === undefined ? 'succeed again' : `start failing (${error})`;
      const entry = { atUs, kind: 'monitor', text: `${kind} requests ${change}.` } as const;
      if (error !== undefined && this.check?.isRestarting) this.#restartOutages.set(kind, entry);
      else if (!this.#restartOutages.delete(kind) && !this.#isFull) this.#note(entry);
    });
  }

  get #isFull(): boolean {
    return this.timeline.length >= TIMELINE_ENTRIES_MAX;
  }

  #noteCommand({ atUs, code = 0, from: host, kind, startedAtUs, what: text }: TraceEvent): void {
    if (kind !== 'command' || this.#isFull || text.trim() === 'incident check') return;
    // Leave out an interactive `ssh HOST`. It would be listed after the commands that were typed in
    // that session, and those entries already name the host.
    const previous = this.timeline.findLast((entry) => entry.kind === 'command');
    if (/^ssh (\S+@)?(\S+)$/.exec(text.trim())?.[2] === (previous?.host ?? '')) return;
    this.#note({ atUs: startedAtUs!, endUs: atUs, kind: 'command', text, host, exitCode: code });
  }

  #noteVerdict({ state }: CheckState): void {
    if (state === 'idle' || state === 'running') return;
    const atUs = this.#cluster.kernel.nowUs;
    if (state === 'relapsed') {
      for (const outage of this.#restartOutages.values()) this.#note(outage);
      this.#restartOutages.clear();
    }
    const label = state === 'passed' ? 'resolved' : 'check failed';
    this.#note({ atUs, kind: 'monitor', text: verdictEntries[state], label });
    if (state !== 'passed') return;
    const { spentUs } = this.check;
    // Attempts saved on earlier generations printed a time that included the checks.
    const omitsChecks = generationOf(this.#cluster.topology).checkRefusesWorkarounds;
    this.#resolvedUs = omitsChecks ? atUs - spentUs : atUs;
    this.score = {
      seconds: Math.round((this.#resolvedUs - this.brief.pagedUs) / SECOND),
      hints: Math.min(HINT_COUNT, this.hintsShown + Number(this.check.hasRefused)),
      isSolutionShown: this.isSolutionShown,
      setbacks: this.setbacks,
    };
  }

  /** A command or a recovery is noted some time after it began, so entries arrive out of order. */
  #note(entry: TimelineEntry): void {
    if (this.#resolvedUs !== undefined) return;
    this.timeline = [...this.timeline, entry].toSorted((a, b) => a.atUs - b.atUs);
  }
}

function briefOf(
  { attempt, cause, causeNumber, incident }: Scenario,
  nowUs: number,
  distraction: Distraction | undefined,
): IncidentBrief {
  const { evidence, explanation, fix, highlight, hints, prevention } = cause;
  const source = cause.source ?? incident.source;
  return {
    title: incident.title,
    attempt,
    causeNumber,
    causeTitle: cause.title,
    view: cause.view ?? 'architecture',
    chapter: cause.chapter ?? incident.chapter,
    pagedUs: nowUs,
    evidence,
    explanation,
    fix: fix.map((action) => asLine(action)),
    highlight,
    hints,
    prevention,
    ...(source && { source }),
    ...(distraction && { distraction: explainDistraction(distraction) }),
  };
}
