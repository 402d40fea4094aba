/**
 * Runs a lab in Node and prints what a browser needs to replay it.
 *
 *     node tests/browser/play-in-node.ts '{"lesson": "quorum", "play": "solution"}'
 *
 * This is a separate process because Playwright transpiles whatever its tests import. Every private
 * field becomes a WeakMap, and a cluster then takes a minute to load.
 */
import process from 'node:process';
import { openSession } from '../../labs/host/open-session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import type { Fault, ProfileName, RecordedInput } from '../../labs/host/protocol/protocol.ts';
import type { Session } from '../../labs/host/session.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { playScript } from '../simulation/determinism-script.ts';

export interface Run {
  readonly lesson: string;
  /** The lesson's solution, the determinism script, or a list of faults five seconds apart. */
  readonly play: 'solution' | 'script' | readonly Fault[];
}

export interface PlayedRun {
  readonly lesson: string;
  readonly profile: ProfileName;
  readonly seed: string;
  readonly endUs: number;
  readonly record: readonly RecordedInput[];
  readonly hash: string;
}

const FAULT_LASTS_US = 5_000_000;

const { lesson: id, play } = JSON.parse(process.argv[2]!) as Run;
const lesson = findLesson(id)!;
const seed = 'as-in-node';
const session = await openSession({ lesson, seed });
if (play === 'script') playScript(session, (atUs) => pass(session, atUs));
else if (play === 'solution') for (const { id } of lesson.words.steps) playStep(session, id);
else {
  for (const fault of play) {
    session.input({ type: 'fault', fault });
    pass(session, session.nowUs + FAULT_LASTS_US);
  }
}
const { endUs, record } = session.recording(0);
const { hash } = session.cluster.kernel.trace;
const { profile } = lesson.words;
const played: PlayedRun = { lesson: lesson.words.id, profile, seed, endUs, record, hash };
process.stdout.write(JSON.stringify(played));

function pass(session: Session, atUs: number): void {
  session.advance(atUs, Number.MAX_SAFE_INTEGER);
}
