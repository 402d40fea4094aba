/* A browser tab with a real lab, joined up as mount-lab.ts does. It needs Vitest's fake timers. */
import { setImmediate } from 'node:timers/promises';
import { vi } from 'vitest';
import { parts } from '../../../../../labs/host/parts.ts';
import type { Fault } from '../../../../../labs/host/protocol/protocol.ts';
import { words } from '../../../../../labs/lessons/quorum/steps.ts';
import { LabSession } from '../../../../../src/lab/session/lab-session.ts';
import type { Outcome } from '../../../../../src/lab/session/queue/action.ts';
import type { UrlOptions } from '../../../../../src/lab/session/records/record-store.ts';
import { Relay } from '../../../../../src/lab/session/relay.ts';
import { leaveLab } from '../../../../../src/lab/timeline/leave-lab.ts';
import { rewinderOf, type Rewinder } from '../../../../../src/lab/timeline/rewinder.ts';
import { importProgress } from '../../../../../src/progress/file/progress-store.ts';
import { ServerHost } from '../../../../host/server-host.ts';
import { Storage } from '../../timeline/storage.ts';

export const LAB = words.id;
export const STEPS = words.steps.map(({ id }) => id);
/** Each passes one of the first steps. */
export const SOLUTIONS = [
  'etcdctl endpoint status --cluster -w table',
  'etcdctl put course started',
];

/** Long enough for a quick command, and for the next check of the steps. */
const SETTLE_MS = 600;
const BOOT_TURNS_MAX = 200;

export async function useNewBrowser(): Promise<void> {
  vi.useRealTimers();
  // An import takes real time, which would make the first boot differ from the others.
  await Promise.all([parts.profile('etcd'), parts.toolbox('etcd')]);
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'],
  });
  for (const name of ['localStorage', 'sessionStorage']) vi.stubGlobal(name, new Storage());
}

export function closeBrowser(): void {
  vi.useRealTimers();
  vi.unstubAllGlobals();
}

export function importSteps(steps: readonly string[]): void {
  importProgress({ labs: { [LAB]: steps }, pages: {}, incidents: {} }, '', []);
}

/** Waits for boots and rewinds, and tells each tab of the others' progress, as a browser would. */
export async function settle(...tabs: Tab[]): Promise<void> {
  for (let turn = 0; !tabs.every((tab) => tab.isSteady); turn++) {
    if (turn > BOOT_TURNS_MAX) throw new Error('A lab never became live.');
    await setImmediate();
    await vi.advanceTimersByTimeAsync(5);
  }
  for (const ms of [SETTLE_MS, 5]) {
    for (const tab of tabs) tab.session.followProgress();
    await vi.advanceTimersByTimeAsync(ms);
  }
}

export class Tab {
  readonly server = new ServerHost();
  readonly relay = new Relay(this.server.host);
  readonly session: LabSession;
  readonly rewinder: Rewinder;

  /** @param start how the lab opens, if not straight away */
  constructor(addressed: UrlOptions = {}, start = (session: LabSession) => session.open()) {
    this.session = new LabSession(words, { host: this.relay.host, addressed });
    this.rewinder = rewinderOf(this.session, this.relay);
    start(this.session);
  }

  get isSteady(): boolean {
    return ['live', 'failed'].includes(this.session.phase.value.name);
  }

  get ticks(): string[] {
    return this.session.steps.value.flatMap(({ id, state }) => (state === 'passed' ? id : []));
  }

  /** Returns a list that gets each outcome, of which there should be one. */
  ask(action: string | Fault, terminal?: string): Outcome[] {
    const outcomes: Outcome[] = [];
    const onEnd = (outcome: Outcome): void => void outcomes.push(outcome);
    if (typeof action === 'string') this.session.runCommand(action, terminal, { onEnd });
    else this.session.fault(action, '', { isInOrder: true, onEnd });
    return outcomes;
  }

  async run(...lines: string[]): Promise<void> {
    for (const line of lines) {
      this.ask(line);
      await settle(this);
    }
  }

  async undo(): Promise<void> {
    void this.rewinder.undo();
    await settle(this);
  }

  close(): void {
    leaveLab(this.session, this.relay);
    this.session.close();
  }
}
