/* A demo is recorded without type checks, and a mistake would be recorded along with the rest. */
import type { ControlAction, Demo } from '../../demos/demo.ts';
import { findPlayground } from '../../lessons/playground/lesson.ts';
import { checkFacts } from '../../observers/account/check-facts.ts';
import { commandOf, parseWait, type Action } from '../../topology/action.ts';
import { checkActions } from '../../topology/check-action.ts';
import { checkUnits } from '../../topology/check-names.ts';
import type { Session } from '../session.ts';

/** Demos on different clusters share phases. These two have every possible host. */
const LARGEST = ['external-7-7-9', 'stacked-7-9-vip'];

/** @throws for a mistake in a phase's facts */
export function assertPhases(demo: Demo): void {
  // A command takes simulated time, and its requests would change the recorded run.
  if (demo.phases.some((phase) => 'run' in phase)) {
    fail(demo, "a phase can't have `run`, because it’s chosen anew for each frame. Use `asserts`");
  }
  const hosts = LARGEST.flatMap((name) => findPlayground(`playground/${name}`)!.topology.machines);
  const facts = demo.phases.flatMap(({ asserts }) => asserts);
  const mistake = checkFacts(facts, [...new Set(hosts.map(({ name }) => name))]);
  if (mistake !== undefined) fail(demo, `in a phase, ${mistake}`);
}

/** @throws for an action that can't be played in this session */
export function assertActions(demo: Demo, session: Session, all: readonly ControlAction[]): void {
  const actions = all.flatMap((action): Action[] => {
    if (typeof action !== 'object') return [action];
    if ('pauseSeconds' in action) return [];
    return ['writer' in action ? action.command : action];
  });
  const { machines, topology } = session.cluster;
  const mistake =
    checkActions(actions, [...machines.keys()]) ??
    checkUnits(actions, [topology, demo.setup, demo.controls]);
  if (mistake !== undefined) fail(demo, mistake);
}

/** Call after each action of the setup. */
export function assertSucceeded(demo: Demo, session: Session, action: Action): void {
  const command = commandOf(action);
  if (command === undefined || parseWait(action) !== undefined) return;
  const { code } = session.commands.at(-1)!;
  if (code !== 0) fail(demo, `the setup command \`${command}\` exited with code ${code}`);
}

function fail({ id }: Demo, mistake: string): never {
  throw new Error(`The demo '${id}' is invalid: ${mistake}.`);
}
