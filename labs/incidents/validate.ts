/* Validates an incident's file at run time, because Node strips types without checking them. */
import { checkExpectation, isExpectation } from '../lessons/kit/definition/expectation.ts';
import { isFault, type Action } from '../topology/action.ts';
import { checkActions } from '../topology/check-action.ts';
import { checkFieldNames, checkHighlight, checkUnits } from '../topology/check-names.ts';
import { checkWrittenFor, isGeneration, LATEST_GENERATION } from '../topology/generations.ts';
import { machinesOf } from '../topology/spec.ts';
import {
  components,
  difficulties,
  splitChange,
  type Addition,
  type Cause,
  type Incident,
  type Link,
  type Restart,
} from './incident.ts';
import { topologyOf } from './shop.ts';

/** An attempt code stores the number of causes in one base-36 digit. */
const CAUSES_MAX = 35;
const IMPACTS = ['none', 'some', 'all'];
const VERDICTS = ['failed', 'refused', 'relapsed'];
const VIEWS = ['architecture', 'workloads', 'network'];
const SLUG = /^[\p{L}\p{N}_-]+(\/[\p{L}\p{N}_-]+)*$/u;

/** The field lists are typed as records, so that the compiler reports any field that is missing. */
const SHARED_FIELDS = { title: 1, expectations: 1, shortcuts: 1, chapter: 1, source: 1 } as const;
const INCIDENT_FIELDS: Record<keyof Incident, 1> = {
  ...SHARED_FIELDS,
  ticket: 1,
  difficulty: 1,
  components: 1,
  assumes: 1,
  symptom: 1,
  topology: 1,
  clusterGeneration: 1,
  writtenFor: 1,
  setup: 1,
  apiKubeconfig: 1,
  retry: 1,
  causes: 1,
  additions: 1,
};
const ADDITION_FIELDS: Record<keyof Addition, 1> = {
  fromCauseCount: 1,
  setup: 1,
  inject: 1,
  expectations: 1,
};
const CAUSE_FIELDS: Record<keyof Cause, 1> = {
  ...SHARED_FIELDS,
  id: 1,
  hosts: 1,
  inject: 1,
  canChangeStay: 1,
  pageAfterSeconds: 1,
  impact: 1,
  intermittent: 1,
  hints: 1,
  evidence: 1,
  explanation: 1,
  view: 1,
  highlight: 1,
  fix: 1,
  restart: 1,
  prevention: 1,
  wrongFixes: 1,
  otherFixes: 1,
};

type Rule = readonly [isMet: boolean, problem: string];

/** `name` is the incident's file name, without `.ts`. */
export function findNameProblem(name: string): string | undefined {
  return /^[a-z\d]+(-[a-z\d]+)*$/.test(name)
    ? undefined
    : 'its name becomes part of a URL, so use only lowercase letters, digits and hyphens';
}

/** Returns the first problem as a sentence without its full stop. */
export function findProblem(incident: Incident): string | undefined {
  const topology = topologyOf(incident);
  const hosts = (topology.machines ?? []).map(({ name }) => name);
  const { causes } = incident;
  const unknownVersion = checkWrittenFor(incident.writtenFor);
  const problem = firstUnmet([
    ...knownFields(incident, { ...INCIDENT_FIELDS, id: 1 }),
    ...textRules(incident, ['title', 'ticket']),
    ...optionalLists(incident, [
      'assumes',
      'symptom',
      'setup',
      'expectations',
      'shortcuts',
      'additions',
    ]),
    actionsRule('setup', incident.setup, hosts),
    [incident.retry === undefined || isText(incident.retry), '`retry` must be a shell line'],
    oneOf('difficulty', incident.difficulty, difficulties),
    listRule('components', incident.components),
    ...listOf(incident.components).map((name) => oneOf('components', name, components)),
    ...assumesRules(listOf(incident.assumes)),
    [
      hosts.length > 0 && machinesOf(topology, 'worker').length > 0,
      '`topology` must be a Kubernetes cluster with at least one worker',
    ],
    [
      isGeneration(incident.clusterGeneration ?? LATEST_GENERATION),
      `\`clusterGeneration\` must be a whole number from 1 to ${LATEST_GENERATION}`,
    ],
    [unknownVersion === undefined, unknownVersion ?? ''],
    linkRule('chapter', incident.chapter),
    ...checkRules(incident, hosts),
    listRule('causes', causes),
    [listOf(causes).length <= CAUSES_MAX, `\`causes\` can have at most ${CAUSES_MAX} entries`],
    ...listOf(incident.additions).flatMap((one) =>
      additionRules(one, listOf(causes).length, hosts),
    ),
  ]);
  if (problem !== undefined) return problem;
  for (const [at, cause] of causes.entries()) {
    const isFirst = causes.findIndex(({ id }) => id === cause.id) === at;
    const own =
      firstUnmet([...causeRules(cause, hosts), [isFirst, '`id` is used twice']]) ??
      checkCauseNames(cause, incident, hosts);
    if (own !== undefined) return `in cause ${at + 1}, ${own}`;
  }
  const added = listOf(incident.additions).flatMap(({ inject = [], setup = [] }) => [
    ...setup,
    ...inject.map((change) => splitChange(change).run),
  ]);
  return checkUnits([...listOf(incident.setup), ...added], incident);
}

/** Call once the cause's shape is known to be valid. */
function checkCauseNames(
  cause: Cause,
  incident: Incident,
  hosts: readonly string[],
): string | undefined {
  const actions = [
    ...cause.inject.map((change) => splitChange(change).run),
    ...listOf(cause.restart?.run),
    ...cause.wrongFixes.flatMap(({ run }) => run),
    ...listOf(cause.otherFixes).flat(),
  ];
  const anyHost = cause.hosts ? [...hosts, '{host}'] : hosts;
  const zones = topologyOf(incident).machines.map(({ zone }) => zone);
  return checkUnits(actions, incident) ?? checkHighlight(cause.highlight, anyHost, zones);
}

function assumesRules(slugs: readonly string[]): Rule[] {
  return slugs.flatMap((slug, at): Rule[] => [
    [
      isText(slug) && SLUG.test(slug),
      `\`assumes\` can't have '${slug}'. Use a page's slug, such as scheduler or team/our-cluster`,
    ],
    [slugs.indexOf(slug) === at, `\`assumes\` has '${slug}' twice`],
  ]);
}

function additionRules(addition: Addition, causeCount: number, hosts: readonly string[]): Rule[] {
  const { expectations = [], fromCauseCount, inject, setup } = addition;
  const rules: Rule[] = [
    ...knownFields(addition, ADDITION_FIELDS),
    [
      Number.isInteger(fromCauseCount) && fromCauseCount >= 2 && fromCauseCount <= causeCount,
      '`fromCauseCount` must be a whole number from 2 to the number of causes',
    ],
    ...optionalLists(addition, ['setup', 'inject', 'expectations']),
    actionsRule('setup', setup, hosts),
    ...injectRules(inject, hosts),
    ...checkRules({ expectations }, hosts),
  ];
  return rules.map(([isMet, problem]) => [isMet, `in \`additions\`, ${problem}`]);
}

function causeRules(cause: Cause, hosts: readonly string[]): Rule[] {
  const { evidence, hints, impact, inject, wrongFixes } = cause;
  const anyHost = cause.hosts ? [...hosts, '{host}'] : hosts;
  return [
    ...knownFields(cause, CAUSE_FIELDS),
    ...textRules(cause, ['id', 'title', 'explanation', 'prevention']),
    ...optionalLists(cause, ['hosts', 'expectations', 'shortcuts', 'otherFixes']),
    ...(['inject', 'evidence', 'highlight', 'fix'] as const).map((key) =>
      listRule(key, cause[key]),
    ),
    [
      listOf(cause.hosts).length > 0 || !JSON.stringify(cause).includes('{host}'),
      '`{host}` is used, but there are no `hosts`',
    ],
    ...injectRules(inject, anyHost),
    actionsRule('fix', cause.fix, anyHost),
    [
      !listOf<Action>(cause.fix).some((action) => action && isFault(action)),
      '`fix` is shown as commands, so it can’t have a fault',
    ],
    [
      listOf(inject).some((change) => splitChange(change).note),
      '`inject` needs a `note` for the timeline',
    ],
    ...listOf(evidence).flatMap((one) => textRules(one, ['run', 'shows', 'note'], 'evidence.')),
    [listOf(hints).length === 3 && hints.every(isText), '`hints` must be a list of three'],
    oneOf('impact.customers', impact?.customers, IMPACTS),
    oneOf('impact.api', impact?.api, IMPACTS),
    oneOf('view', cause.view ?? 'architecture', VIEWS),
    [Number.isFinite(cause.pageAfterSeconds ?? 0), '`pageAfterSeconds` must be a number'],
    ...optionalLists(cause, ['intermittent']),
    ...listOf(cause.intermittent).map((kind) => oneOf('intermittent', kind, ['customers', 'api'])),
    ...listOf(cause.hosts).map((host) => oneOf('hosts', host, hosts)),
    ...(cause.chapter ? [linkRule('chapter', cause.chapter)] : []),
    ...(cause.restart ? textRules(cause.restart, ['title'], 'restart.') : []),
    ...(cause.restart ? [listRule('restart.run', cause.restart.run)] : []),
    ...restartRules(listOf(cause.restart?.run), anyHost),
    ...checkRules(cause, anyHost),
    [Array.isArray(wrongFixes), '`wrongFixes` must be a list, which may be empty'],
    ...listOf(wrongFixes).map(({ verdict }) => oneOf('wrongFixes.verdict', verdict, VERDICTS)),
    ...listOf(wrongFixes).map(({ run }) => listRule('wrongFixes.run', run)),
    [listOf(cause.otherFixes).every(Array.isArray), 'each entry of `otherFixes` must be a list'],
    ...listOf(wrongFixes).map(({ run }) => actionsRule('wrongFixes.run', run, anyHost)),
    ...listOf(cause.otherFixes).map((fix) => actionsRule('otherFixes', fix, anyHost)),
  ];
}

function injectRules(inject: Addition['inject'], hosts: readonly string[]): Rule[] {
  const changes = listOf(inject).map(splitChange);
  const actions = changes.map(({ run }) => run);
  const hasLooseNote = actions.some((action) => Object.hasOwn(Object(action), 'note'));
  return [
    ...changes.map((change) => mistakeRule('inject', checkFieldNames(change, ['run', 'note']))),
    [!hasLooseNote, 'in `inject`, a `note` goes beside its action: { run: action, note }'],
    actionsRule('inject', actions, hosts),
  ];
}

function restartRules(steps: Restart['run'], hosts: readonly string[]): Rule[] {
  return steps.map((step) =>
    mistakeRule(
      'restart.run',
      isExpectation(step) ? checkExpectation(step, hosts) : checkActions([step], hosts),
    ),
  );
}

function actionsRule(
  key: string,
  actions: readonly Action[] | undefined,
  hosts: readonly string[],
): Rule {
  return mistakeRule(key, checkActions(listOf(actions), hosts));
}

function mistakeRule(key: string, mistake: string | undefined): Rule {
  return [mistake === undefined, `in \`${key}\`, ${mistake}`];
}

function checkRules(
  { expectations, shortcuts, source }: Partial<Cause | Incident>,
  hosts: readonly string[],
): Rule[] {
  return [
    ...listOf(expectations).map((one) => mistakeRule('expectations', checkExpectation(one, hosts))),
    ...listOf(shortcuts).flatMap((one) => textRules(one, ['when', 'reason'], 'shortcuts.')),
    ...(source ? [linkRule('source', source)] : []),
  ];
}

function firstUnmet(rules: readonly Rule[]): string | undefined {
  return rules.find(([isMet]) => !isMet)?.[1];
}

/** A misspelled optional field, such as `shortcut`, would otherwise weaken the check unnoticed. */
function knownFields(owner: object, fields: object): Rule[] {
  const mistake = checkFieldNames(owner, Object.keys(fields));
  return [[mistake === undefined, mistake ?? '']];
}

function optionalLists<T>(owner: T, keys: readonly (keyof T & string)[]): Rule[] {
  return keys.map((key) => [Array.isArray(owner[key] ?? []), `\`${key}\` must be a list`]);
}

function textRules<T>(owner: T, keys: readonly (keyof T & string)[], prefix = ''): Rule[] {
  return keys.map((key) => [isText(owner[key]), `\`${prefix}${key}\` must be text`]);
}

function listRule(key: string, value: unknown): Rule {
  return [Array.isArray(value) && value.length > 0, `\`${key}\` must be a list, and not empty`];
}

function oneOf(key: string, value: string | undefined, allowed: readonly string[]): Rule {
  const wrong = value === undefined ? 'is missing' : `can't be '${value}'`;
  const problem = `\`${key}\` ${wrong}. Use one of: ${allowed.join(', ')}`;
  return [allowed.includes(value ?? ''), problem];
}

function linkRule(key: string, link: Link | undefined): Rule {
  const isLink = isText(link?.title) && /^(\/(?!\/)|https?:\/\/)/.test(link?.url ?? '');
  return [isLink, `\`${key}\` needs a \`title\`, and a \`url\` that starts with / or https://`];
}

function listOf<T>(value: readonly T[] | undefined): readonly T[] {
  return Array.isArray(value) ? value : [];
}

function isText(value: unknown): boolean {
  return typeof value === 'string' && value.trim() !== '';
}
