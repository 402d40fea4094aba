/*
 * Chooses the one line that a reader sees under an open task. In order: the step isn't set up, the
 * wrong host was broken, a beginner's slip, something else is down, the task's own near miss, work
 * that belongs to a later task, and a change that was never stored.
 */
import { matches } from '../../checks/programs.ts';
import type { Check, LabView, ProgramRun } from '../../definition/lesson.ts';
import { isRunCheck, type Miss, type StateCheck, type TaskCheck } from '../check.ts';
import { apiCallsOf, findObjects, hasSucceeded, parseTarget } from '../kinds/object-target.ts';
import { findUnmetNeeds, judgeStage, type Plan, type Progress } from '../progress.ts';
import { findObstacle } from './obstacles.ts';
import { findShellLimit, findSlip } from './slips.ts';
import { findClientDryRun, findRejection } from './unsaved-writes.ts';

export interface Advice extends Miss {
  /** The cluster isn't in the state that the step needs, so the page offers to set it up. */
  readonly needsSetup?: true;
}

interface Situation {
  readonly plan: Plan;
  readonly progress: Progress;
  readonly view: LabView;
  readonly breaks: readonly RegExp[];
  readonly findLoss: Check | undefined;
}

const WATCH = /kubectl (get .*--watch=true|logs .*--follow=true)|watch /;
const SLOW_KUBECTL = /kubectl (?!edit|exec|attach|debug|proxy|port-forward)/;
/** Programs that end by themselves, but may take minutes. */
const SLOW = new RegExp(`(kubeadm|etcdctl|sleep) |${SLOW_KUBECTL.source}`);
/** A reader runs these on the way to any task. */
const NO_ATTEMPT =
  /(ssh|bash|sudo|sleep|clear|ls|pwd|man|vim?|nano|e?grep|head|tail|less|jq|awk|cut|wc|sort|tr)\b/;
const READS =
  /(cat|curl|wget|ps|journalctl) |\S+ (get|describe|logs|explain|status|ps|member list)\b/;
const KEPT = 'That counts for a later task, but this one is still open.';
const LET_IT_END = 'Your command was still running. This time, wait until it ends or fails.';
const SLOW_AFTER_US = 8_000_000;

export function advise({ breaks, findLoss, plan, progress, view }: Situation): Advice {
  if (progress.at === -1) {
    return { why: explainNeeds(findUnmetNeeds(plan, view), view), needsSetup: true };
  }
  const { check, isOptional } = plan.stages[progress.at]!;
  const missOf = (one: TaskCheck) => judgeStage(one, progress, view).verdict as Miss | undefined;
  // A reader who skips an optional task is already working on the next one.
  const next = isOptional ? plan.stages[progress.at + 1]?.check : undefined;
  const own = missOf(check) ?? (next && missOf(next));
  const isAboutHosts = check.target?.kind === 'power' || check.target?.kind === 'component';
  if (isAboutHosts && own?.why && !own.isWaiting) return own;
  const isNewLine = (view.latestLine?.atUs ?? -1) >= progress.before.atUs;
  const find = progress.programs.length > 0 ? findSlip : findShellLimit;
  const slip = isNewLine ? find(view) : undefined;
  if (slip) return { why: slip };
  const obstacle = findObstacle(view, breaks, check) ?? findLoss?.(view);
  if (obstacle) return { why: obstacle, needsSetup: true };
  const running = view.running?.() ?? [];
  const isWatching = running.some((one) => matches(one, WATCH));
  if (check.target?.kind === 'look' && isWatching && isNewLine) {
    return { ...own, why: 'Once you’ve seen it, press Ctrl+C to end the watch.' };
  }
  const isBusy = running.some(
    (one) =>
      matches(one, SLOW) && !matches(one, WATCH) && view.scene.atUs - one.startedUs > SLOW_AFTER_US,
  );
  const later = isNewLine ? findLaterWork(plan, progress, view) : undefined;
  const why =
    (later === KEPT && later) ||
    withDryRun(own?.why, findClientDryRun(check, latestOf(progress, view))) ||
    later ||
    (wasForOtherStep(plan, view) ? '' : explainNoEffect(check, progress, view));
  return { why, ...((isBusy || own?.isWaiting) && { isWaiting: true }) };
}

/** The latest line's programs. The one that ticked the previous task is never a mistake. */
function latestOf({ programs, tickedBy }: Progress, view: LabView): ProgramRun[] {
  return programs.filter((one) => one !== tickedBy && one.atUs >= (view.latestLine?.atUs ?? 0));
}

/** Whether the latest line did a task of another step, which the reader had set up or begun. */
function wasForOtherStep(plan: Plan, { chosenStep, latestLine, progress }: LabView): boolean {
  const all = [...(progress ?? [])] as [string, Progress][];
  return all.some(
    ([id, { doneUs = [] }]) =>
      id !== plan.id &&
      (id === chosenStep || doneUs.length > 1) &&
      doneUs.some((atUs) => atUs > (latestLine?.atUs ?? Infinity)),
  );
}

/** A check's own line describes the cluster, and may not say why nothing has changed. */
function withDryRun(own: string | undefined, dryRun: string | undefined): string | undefined {
  return own && dryRun && !/dry.run/.test(own) ? `${dryRun} ${own}` : own;
}

function explainNeeds(needs: readonly StateCheck[], view: LabView): string {
  const states = needs.map(({ what }) => what);
  const last = states.pop();
  const others = states.length > 0 ? `${states.join(', ')}, and ` : '';
  const start = `This step starts with ${others}${last}.`;
  const deleted = needs
    .map((need) => findDeleted(need, view, view.programs.slice(-30)))
    .find(Boolean);
  return deleted
    ? `${start} You deleted \`${deleted}\`, so set the step up again to get it back.`
    : start;
}

/** The name of the object that the check is about, if one of these programs has deleted it. */
function findDeleted(
  { target }: StateCheck,
  view: LabView,
  programs: readonly ProgramRun[],
): string | undefined {
  if (target?.kind !== 'object') return undefined;
  const object = parseTarget(target.object);
  if (findObjects(view, object).length > 0) return undefined;
  return programs
    .flatMap(apiCallsOf)
    .filter((call) => call.method === 'DELETE' && hasSucceeded(call))
    .find(({ name, resource }) => resource === object.resource && name === object.name)?.name;
}

/** For a task that has opened again, or an attempt that its check knows nothing about. */
function explainNoEffect(check: TaskCheck, progress: Progress, view: LabView): string {
  const what = isRunCheck(check) ? undefined : check.what;
  if (progress.isUndone && what) {
    const reopened = `The next tasks need ${what}, so this one has opened again.`;
    return wasUndoneMidCommand(progress, view) ? `${reopened} ${LET_IT_END}` : reopened;
  }
  // A command that was already running, such as the ssh around an upgrade, was for another task.
  const attempts = latestOf(progress, view).filter(
    (one) => !matches(one, NO_ATTEMPT) && one.startedUs >= progress.before.atUs,
  );
  const unsaved = findClientDryRun(check, attempts) ?? findRejection(attempts);
  if (unsaved) {
    const isMissing = !isRunCheck(check) && what && check.holds?.(view) !== 'done';
    return isMissing ? `${unsaved} This task needs ${what}.` : unsaved;
  }
  const hasChanged = attempts.some((one) => one.code !== 0 || !matches(one, READS));
  if (isRunCheck(check)) {
    const isAttempt = check.isReadOnly ? attempts.length > 0 : hasChanged;
    return isAttempt ? 'That isn’t what this task asks for.' : '';
  }
  if (!what || !hasChanged) return '';
  // Many checks advise deleting a wrong object, which is half of the repair.
  const deleted = findDeleted(check, view, attempts);
  if (deleted) return `\`${deleted}\` is deleted. Now create it again.`;
  // An object that exists may still lack what the task asks for.
  return check.holds?.(view) === 'done'
    ? `That didn’t make the change that this task asks for, to ${what}.`
    : `That didn’t do it. This task needs ${what}.`;
}

/** Whether the reader ended a failure in the diagram while `kubectl` was waiting for an answer. */
function wasUndoneMidCommand({ before }: Progress, view: LabView): boolean {
  if (view.lastFault?.kind !== 'power-on' && view.lastFault?.kind !== 'start') return false;
  const undoneUs = view.scenesBeforeFaults?.at(-1)?.atUs ?? -1;
  const ended = view.programs.filter(({ atUs }) => atUs > undoneUs && atUs >= before.atUs);
  return [...ended, ...(view.running?.() ?? [])].some(
    (one) => one.startedUs <= undoneUs && matches(one, SLOW_KUBECTL) && !matches(one, WATCH),
  );
}

/** Explains a command that would have done one of the step's later tasks. */
function findLaterWork({ stages }: Plan, progress: Progress, view: LabView): string | undefined {
  const programs = latestOf(progress, view);
  const rest = stages.slice(progress.at);
  const open = rest[0]!;
  const at = rest.findIndex(
    ({ check, task }) =>
      task > open.task &&
      isRunCheck(check) &&
      judgeStage(check, { ...progress, programs }, view).verdict === 'done',
  );
  if (at === -1) return undefined;
  const isKept = rest.slice(0, at + 1).every(({ check }) => isRunCheck(check) && check.isReadOnly);
  return isKept ? KEPT : 'That command is for a later task, so do this one first.';
}
