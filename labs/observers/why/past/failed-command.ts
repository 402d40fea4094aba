/* Explains a failed command by the cluster that it met. */
import { MILLISECOND, SECOND, unmetered, type HostTask } from '../../../cluster/kernel/index.ts';
import { composeAnswer } from '../answer.ts';
import type { Findings } from '../finding.ts';
import { explain } from '../index.ts';
import type { ChangeLog, ClientRun } from '../recording/change-log.ts';
import { findFailedCommand, whyCommandFails } from '../rules/commands.ts';
import type { WhyAnswer } from '../why-shape.ts';
import { causesOf } from '../working/inquiries.ts';
import type { World } from '../world.ts';
import { keyOf, OutOfReach, worldAt, worldOf, type Run, type Timeline } from './timeline.ts';

/** The cluster isn't expected to change by itself within this time. */
const MOMENT_US = 100 * MILLISECOND;
/** When to look at a command that hung, as shares of its duration. */
const SAMPLES = [0.01, 0.25, 0.5, 0.75];
export const CHANGE_KINDS = ['file', 'object', 'action', 'fault', 'network', 'command'] as const;
const RECOVERED = 'The cluster has recovered since then.';

interface Sample {
  readonly atUs: number;
  readonly because: Findings;
}

/** A command's explanation, and the state of the cluster when it exited. */
interface ReplayedFailure {
  readonly answer: WhyAnswer;
  readonly wasWorking: boolean;
  readonly hadQuorum: boolean;
}

/** Returns nothing if the `current` answer holds. */
export function* explainFailure(
  lab: Timeline,
  current: WhyAnswer,
): HostTask<WhyAnswer | undefined> {
  const now = worldOf(lab);
  const command = findFailedCommand(now);
  if (command?.endUs === undefined) return undefined;
  const { endUs, process } = command;
  const tookUs = endUs - process.startedAtUs;
  const mayHaveHealed = tookUs >= SECOND && current.outcome !== 'explained';
  if (!hasChanged(lab, now, command, mayHaveHealed ? process.startedAtUs : endUs)) return undefined;

  const key = `command ${process.host.name} ${process.pid} ${endUs} ${keyOf(current.query)}`;
  const { answer, hadQuorum, wasWorking } = yield* lab.remember(key, () =>
    replayFailure(lab, command, endUs, current),
  );
  // A cluster can regain quorum with a member still down, and work while one client fails.
  const hasRecovered =
    (answer.outcome === 'explained' || answer.links.some(({ recovery }) => recovery)) &&
    isWorking(lab) &&
    (!wasWorking || causesOf([whyCommandFails(worldOf(lab), command)]).length === 0);
  if (hasRecovered) return { ...answer, since: RECOVERED };
  const hasRegained = !hadQuorum && lab.read().etcd.hasQuorum;
  return hasRegained ? { ...answer, since: 'etcd has regained quorum since then.' } : answer;
}

function* replayFailure(
  lab: Timeline,
  command: ClientRun,
  endUs: number,
  current: WhyAnswer,
): HostTask<ReplayedFailure> {
  const { process } = command;
  const tookUs = endUs - process.startedAtUs;
  const rerun = lab.rerun(endUs);
  yield* rerun.runTo(process.startedAtUs - 1);
  const { kernel } = rerun.cluster;
  const findTwin = (): ClientRun | undefined =>
    [...(kernel.changes as ChangeLog).clients.values()].find(
      ({ process: { host, pid, startedAtUs } }) =>
        pid === process.pid &&
        host.name === process.host.name &&
        startedAtUs === process.startedAtUs,
    );
  let sample: Sample | undefined;
  // kubeadm keeps retrying, so a fault that ended before it gave up didn't stop it.
  const mayBeStuck = tookUs >= SECOND && command.program !== 'kubeadm';
  for (const share of mayBeStuck ? SAMPLES : []) {
    const atUs = process.startedAtUs + Math.round(share * tookUs);
    const world = yield* worldAt(rerun, atUs);
    const twin = findTwin();
    // With the error that it ended on, the rules look only for faults that would cause that.
    const because = twin && whyCommandFails(world, { ...command, process: twin.process }).because;
    if (because && causesOf(because).length > 0) sample = { atUs, because };
  }
  let answer: WhyAnswer | undefined;
  // The rest of its line may repair the fault within the same microsecond.
  kernel.trace.observe(({ atUs }) => {
    if (answer || atUs !== endUs || !findTwin()?.process.exit) return;
    unmetered(() => void (answer = explainExit(worldOf(rerun), findTwin()!, current, sample)));
  });
  yield* rerun.runTo(endUs);
  if (!answer) throw new OutOfReach('The lab couldn’t replay that command.');
  return { answer, wasWorking: isWorking(rerun), hadQuorum: rerun.read().etcd.hasQuorum };
}

const isWorking = ({ cluster, isIncident, read }: Run): boolean =>
  explain(cluster, read, { subject: 'cluster' }, isIncident).outcome === 'working';

function explainExit(world: World, run: ClientRun, current: WhyAnswer, sample?: Sample): WhyAnswer {
  const { query, question } = current;
  const failure = whyCommandFails(world, run);
  const earlier = causesOf([failure]).length === 0 ? sample : undefined;
  const findings = [earlier ? { ...failure, because: earlier.because } : failure];
  const asOfUs = earlier?.atUs ?? world.kernel.nowUs;
  const answer = composeAnswer(world, query, { question, findings, healthy: '' });
  return { ...answer, asOfUs, commandStage: earlier ? 'waiting' : 'failed' };
}

function hasChanged(
  { history }: Timeline,
  { changes, kernel }: World,
  { process }: ClientRun,
  sinceUs: number,
): boolean {
  const isEdited = CHANGE_KINDS.some((kind) =>
    [...changes.read(kind).values()].some((list) =>
      list.some(({ argv, atUs }) => atUs >= sinceUs && argv !== process.command),
    ),
  );
  // Not every change is noted, but each one takes another command.
  const hasRunMore = [...changes.clients.values()].some(
    (one) => one.process !== process && one.process.startedAtUs >= sinceUs,
  );
  if (isEdited || hasRunMore) return true;
  return (
    kernel.nowUs - sinceUs > MOMENT_US && (history?.entries.at(-1)?.atUs ?? Infinity) > sinceUs
  );
}
