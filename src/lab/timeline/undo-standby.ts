/*
 * A second lab that has replayed the record up to the reader's latest action, and waits there. It's
 * an ordinary replay whose end keeps moving, so it arrives in the state that a new replay would.
 */
import { signal } from '@preact/signals';
import type {
  LabHost,
  LabReply,
  OpenRequest,
  Replay,
} from '../../../labs/host/protocol/protocol.ts';
import { findSetupInputs } from '../../../labs/host/protocol/setup-mark.ts';
import { commonPrefixLength } from '../session/records/actions.ts';
import { BackgroundReplay } from './background-replay.ts';

/** A standby that has failed this often isn't started again. */
const FAILURES_MAX = 3;
/** The page holds the standby's output until it takes over. */
const OUTPUT_CHARACTERS_MAX = 8 * 1024 * 1024;
/**
 * A standby answers at once, so one that stays silent has died. Silence is counted in short checks,
 * because after the page has stalled, a single timer could fire ahead of a waiting reply.
 */
const SILENT_CHECKS_MAX = 10;
const CHECK_INTERVAL_MS = 200;

type ReplayRequest = OpenRequest & { readonly replay: Replay };

interface Lab {
  readonly host: LabHost;
  readonly replay: BackgroundReplay;
  /** Everything that it has been asked to replay so far. */
  request: ReplayRequest;
  /** How many parts of that it hasn't finished. */
  unfinished: number;
  outputCharacters: number;
}

export class UndoStandby {
  /** True once the lab has replayed all that `follow` asked for. */
  readonly isCaughtUp = signal(false);
  #lab: Lab | undefined;
  #failures = 0;

  /** Replays as far as `request` does. The lab is replaced if it can't get there by going on. */
  follow(host: LabHost, asked: OpenRequest): void {
    const request = withReplay(asked);
    if (request === undefined || this.#failures >= FAILURES_MAX) return this.drop();
    const lab = this.#lab;
    this.isCaughtUp.value = false;
    if (lab && canReach(lab, host, request)) extend(lab, request, true);
    else this.#start(host, request);
  }

  /** Finishes the replay of `request`. Undefined if this lab can't, as for an older rewind. */
  take(host: LabHost, asked: OpenRequest): BackgroundReplay | undefined {
    const [lab, request] = [this.#lab, withReplay(asked)];
    if (!lab || !request || !canReach(lab, host, request)) return void this.drop();
    this.#lab = undefined;
    this.isCaughtUp.value = false;
    failIfSilent(lab.replay);
    extend(lab, request, false);
    return lab.replay;
  }

  drop(): void {
    this.#lab?.replay.cancel();
    this.#lab = undefined;
    this.isCaughtUp.value = false;
  }

  #start(host: LabHost, request: ReplayRequest): void {
    this.drop();
    const replay = new BackgroundReplay(host, {
      ...request,
      replay: { ...request.replay, isOpenEnded: true },
    });
    const lab: Lab = { host, replay, request, unfinished: 1, outputCharacters: 0 };
    this.#lab = lab;
    replay.onReply = (reply) => this.#handleReply(lab, reply);
    // The reader isn't told, because Undo works without it.
    replay.arrival.catch(() => {
      if (this.#lab !== lab) return;
      this.#failures++;
      this.drop();
    });
  }

  #handleReply(lab: Lab, reply: LabReply): void {
    if (reply.type === 'replayed') this.isCaughtUp.value = --lab.unfinished === 0;
    if (reply.type === 'output') lab.outputCharacters += reply.text.length;
    if (lab.outputCharacters > OUTPUT_CHARACTERS_MAX) lab.replay.fail('Too much output.');
  }
}

/** Undefined for a lab that starts in a way that no replay continues, such as at a later step. */
function withReplay(request: OpenRequest): ReplayRequest | undefined {
  const { replay = { record: [], endUs: 0, rechecksSteps: true, isHidden: true }, step } = request;
  return step !== undefined || replay.isOfOtherBuild ? undefined : { ...request, replay };
}

function canReach(lab: Lab, host: LabHost, { passed, replay, seed }: ReplayRequest): boolean {
  const { endUs, record } = lab.request.replay;
  const count = record.length;
  const nextUs = replay.record[count]?.atUs ?? replay.endUs;
  // Steps aren't checked during a setup, which a replay only recognizes once it has ended.
  const ofSetups = [...findSetupInputs(replay.record)].filter((index) => index < count);
  return (
    host === lab.host &&
    seed === lab.request.seed &&
    String(passed) === String(lab.request.passed) &&
    nextUs >= endUs &&
    commonPrefixLength(record, replay.record) === count &&
    ofSetups.length === findSetupInputs(record).size
  );
}

function extend(lab: Lab, request: ReplayRequest, isOpenEnded: boolean): void {
  const { replay, speed } = request;
  const record = replay.record.slice(lab.request.replay.record.length);
  lab.request = request;
  lab.unfinished++;
  lab.replay.send({
    type: 'extend-replay',
    replay: { ...replay, record, isOpenEnded },
    ...(speed !== undefined && { speed }),
  });
}

/** A browser doesn't report a worker that it has ended, for example to free memory. */
function failIfSilent(replay: BackgroundReplay): void {
  let checks = 0;
  const timer = setInterval(() => {
    if (++checks < SILENT_CHECKS_MAX) return;
    clearInterval(timer);
    replay.fail('The standby doesn’t respond.');
  }, CHECK_INTERVAL_MS);
  replay.onReply = () => clearInterval(timer);
}
