import { checkWrittenFor, isGeneration, LATEST_GENERATION } from '../../../topology/generations.ts';
import { checkEtcdFacts, checkFacts } from '../../../observers/account/check-facts.ts';
import { checkActions } from '../../../topology/check-action.ts';
import { checkHighlight, checkUnits } from '../../../topology/check-names.ts';
import type { TaskCheck } from '../tasks/check.ts';
import { checkExpectation } from './expectation.ts';
import { checkFocus } from './focus.ts';
import type { Lesson } from './lesson.ts';

/**
 * Validates a lesson, and returns an error message for its author, or '' if it's valid. Without
 * this validation, a step with no check would pass automatically, and a check with a misspelled ID
 * would never run.
 */
export function findFault(lesson: Lesson): string {
  const { checks, starts, topology, words, writtenFor } = lesson;
  const ids = words.steps.map(({ id }) => id);
  const steps = ids.length > 0 ? `The steps are ${ids.join(', ')}.` : 'There are no steps.';
  const twice = ids.find((id, at) => ids.indexOf(id) !== at);
  if (twice !== undefined) return `Two steps have the id '${twice}'.`;
  const unchecked = ids.find((id) => checks[id] === undefined);
  if (unchecked !== undefined) return `The step '${unchecked}' has no check in \`checks\`.`;
  for (const [name, table] of Object.entries({ checks, starts })) {
    const stray = Object.keys(table).find((id) => !ids.includes(id));
    if (stray !== undefined) return `\`${name}\` names a step '${stray}'. ${steps}`;
  }
  for (const { focus = [], id } of words.steps) {
    if (!Array.isArray(focus)) return `The step '${id}' needs a list of names as its \`focus\`.`;
    const [mistake] = checkFocus(focus);
    if (mistake !== undefined) return `The step '${id}' has an invalid \`focus\`. ${mistake}`;
  }
  if (words.profile !== topology.profile) {
    return `\`profile\` is '${words.profile}', and its cluster has '${topology.profile}'.`;
  }
  if (!isGeneration(topology.generation ?? LATEST_GENERATION)) {
    return `\`clusterGeneration\` must be a whole number from 1 to ${LATEST_GENERATION}.`;
  }
  const unknownVersion = checkWrittenFor(writtenFor);
  if (unknownVersion !== undefined) return `${unknownVersion}.`;
  const machines = topology.machines.map(({ name }) => name);
  if (machines.includes(words.firstTerminal)) {
    return checkNotation(lesson, machines) || checkNames(lesson, machines);
  }
  return `\`firstTerminal\` is '${words.firstTerminal}'. The hosts are ${machines.join(', ')}.`;
}

function checkNames({ starts, topology, words }: Lesson, hosts: string[]): string {
  const source = [topology, words.steps];
  const inSetup = checkUnits(topology.past ?? [], source);
  if (inSetup !== undefined) return `In the setup, ${inSetup}.`;

  const zones = topology.machines.map(({ zone }) => zone);
  for (const step of words.steps) {
    const highlights = [step, ...(step.tasks ?? [])].map(({ highlight = [] }) => highlight);
    const mistake =
      checkUnits([...(starts[step.id] ?? []), ...step.solution], source) ??
      highlights.map((names) => checkHighlight(names, hosts, zones)).find(Boolean);
    if (mistake !== undefined) return `In the step '${step.id}', ${mistake}.`;
  }
  return '';
}

function checkNotation(
  { declared = [], starts, topology, words }: Lesson,
  hosts: string[],
): string {
  for (const [id, list] of Object.entries(starts)) {
    const named = list.flatMap((start) => ('machine' in start ? start.machine : []));
    const unknown = named.find((host) => !hosts.includes(host));
    if (unknown === undefined) continue;
    return `In the \`starts\` of the step '${id}', there's no host '${unknown}'. The hosts are ${hosts.join(', ')}.`;
  }
  const inSetup = checkActions(topology.past ?? [], hosts);
  if (inSetup !== undefined) return `In the setup, ${inSetup}.`;
  for (const { id, solution } of words.steps) {
    // An empty line presses Enter.
    const mistake = checkActions(
      solution.filter((action) => action !== ''),
      hosts,
    );
    if (mistake !== undefined) return `In the solution of the step '${id}', ${mistake}.`;
  }
  for (const { asserts = [], clearestWith = [], id } of declared) {
    const mistake = checkFacts([...asserts, ...clearestWith], hosts);
    if (mistake !== undefined) return `In the facts of the step '${id}', ${mistake}.`;
  }
  for (const { check, id } of declared.flatMap(({ tasks }) => tasks)) {
    const mistakes = [check]
      .flat()
      .map((one) =>
        'judge' in one || 'judgeRun' in one
          ? checkTarget(one, hosts, [topology, words.steps])
          : checkExpectation(one, hosts),
      );
    const mistake = mistakes.find(Boolean);
    if (mistake !== undefined) return `In the check of the task '${id}', ${mistake}.`;
  }
  return topology.profile === 'etcd' ? checkEtcdSteps(declared) : '';
}

function checkTarget({ target }: TaskCheck, hosts: string[], source: unknown): string | undefined {
  if (target?.kind !== 'power' && target?.kind !== 'component') return undefined;
  const unknown = target.hosts.find((host) => !hosts.includes(host));
  if (unknown !== undefined)
    return `there's no host '${unknown}'. The hosts are ${hosts.join(', ')}`;
  // Like a signal, this check can be about a container's program.
  return target.kind === 'component'
    ? checkUnits([{ kind: 'kill', unit: target.name }], source)
    : undefined;
}

function checkEtcdSteps(steps: NonNullable<Lesson['declared']>): string {
  for (const { asserts = [], clearestWith = [], id, tasks } of steps) {
    const inTasks = tasks
      .flatMap(({ check }) => check)
      .flatMap((check) => ('asserts' in check ? check.asserts : []));
    const mistake = checkEtcdFacts([...asserts, ...clearestWith, ...inTasks]);
    if (mistake !== undefined) return `In the step '${id}', ${mistake}.`;
  }
  return '';
}
