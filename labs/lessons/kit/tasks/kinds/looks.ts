/* A look: a program read the object from the API, and the reader saw the fact, in any format. */
import type { ObjectSnapshot } from '../../../../observers/scene-shape.ts';
import type { LabView, ProgramRun } from '../../definition/lesson.ts';
import { formatNames, miss, otherTarget, shownBy } from '../check.ts';
import type { Miss, RunCheck, Verdict } from '../check.ts';
import {
  apiCallsOf,
  describeKind,
  describeTarget,
  findObjects,
  hasSucceeded,
  isNamed,
  isWrite,
  parseTarget,
  type ApiCall,
  type ObjectTarget,
} from './object-target.ts';

/** Something about an object that output can show. facts.ts has the common ones. */
export interface Fact {
  /** Completes “That doesn’t show …”. */
  readonly what: string;
  /** Has to match the fact in a table, in `describe`, in YAML and in JSON. */
  readonly shows: RegExp | ((text: string, objects: readonly ObjectSnapshot[]) => boolean);
  /** The field's name, for jsonpath, custom columns and jq, which print only its value. */
  readonly field?: RegExp;
  /** A sentence on how to get it. */
  readonly tip?: string;
  /** The formats that show it, which the tests try. Default: `describe`, `yaml` and `json` */
  readonly formats?: readonly string[];
  /** Set if it's one of the object's events, so that listing those counts too. */
  readonly isEvent?: true;
}

export interface LookOptions {
  /** Set if one of several objects is enough. Otherwise the reader has to list them. */
  readonly isAnyEnough?: true;
}

const TABLE_HEADER = /^[A-Z][A-Z()-]+(?: +[A-Z()-]+)+ *$/;

export function look(object: string, fact?: Fact, options: LookOptions = {}): RunCheck {
  const target = parseTarget(object);
  const formats = fact?.formats ?? ['describe', 'yaml', 'json'];
  return {
    target: { kind: 'look', object, formats },
    isReadOnly: true,
    judgeRun(program, view) {
      const calls = apiCallsOf(program);
      if (calls.length === 0 || calls.some((call) => isWrite(call) || call.subresource)) return;
      const reads = calls.filter(
        ({ resource }) => resource === target.resource || (fact?.isEvent && resource === 'events'),
      );
      const own = reads.filter((call) => mayInclude(call, target));
      if (own.length > 0 && !own.some(hasSucceeded)) return explainFailedRead(own[0]!, target);
      const verdict =
        own.length === 0
          ? explainOtherRead(reads[0] ?? calls[0]!, target)
          : judgeOutput({ fact, options, program, reads: own, target, view });
      if (verdict === 'done' || !verdict?.isOtherTarget || !fact) return verdict;
      // Without the fact, it isn't even the right look at another object.
      const all = findObjects(view, { ...target, name: '', isOne: false });
      return isShown(fact, withHeader(program), all, program, view) ? verdict : miss(verdict.why);
    },
  };
}

function mayInclude({ name, namespace, resource }: ApiCall, target: ObjectTarget): boolean {
  const isInNamespace = !namespace || !target.namespace || namespace === target.namespace;
  return isInNamespace && (!name || resource !== target.resource || isNamed(target, name));
}

function explainOtherRead(call: ApiCall, target: ObjectTarget): Miss | undefined {
  const wanted = describeTarget(target);
  if (call.resource !== target.resource) {
    return hasSucceeded(call)
      ? miss(`That was about ${describeKind(call.resource)}. Ask about ${wanted}.`)
      : undefined;
  }
  const blame = hasSucceeded(call) ? otherTarget : miss;
  if (call.namespace === target.namespace || call.namespace === undefined) {
    return blame(`That was \`${call.name}\`. Ask about ${wanted}.`);
  }
  const flag = target.namespace === 'default' ? 'Leave out `-n`' : `Add \`-n ${target.namespace}\``;
  return blame(`That was the namespace \`${call.namespace}\`. ${flag}.`);
}

function explainFailedRead({ name, status }: ApiCall, target: ObjectTarget): Miss {
  if (status === 404 && name) return miss(`There’s no \`${name}\`. List them to see their names.`);
  return miss(`That request failed, so it doesn’t show ${describeTarget(target)}.`);
}

interface Reading {
  readonly fact: Fact | undefined;
  readonly options: LookOptions;
  readonly program: ProgramRun;
  readonly reads: readonly ApiCall[];
  readonly target: ObjectTarget;
  readonly view: LabView;
}

function judgeOutput(reading: Reading): Verdict {
  const { fact, program, target, view } = reading;
  const text = withHeader(program);
  if (/^\s*(No resources found.*)?\s*$/.test(text)) {
    return miss(`That printed nothing about ${describeTarget(target)}.`);
  }
  const objects = findObjects(view, target);
  const missing = findMissingNames(reading, text, objects);
  if (missing) return missing;
  if (fact === undefined || isShown(fact, text, objects, program, view)) return 'done';
  return miss(`That doesn’t show ${fact.what}.${fact.tip ? ` ${fact.tip}` : ''}`);
}

/** A row that was picked out with grep still has the table's columns. */
function withHeader(program: ProgramRun): string {
  const text = shownBy(program);
  const [header = '', ...rows] = program.output.split('\n');
  const hasRow = rows.some((row) => row !== '' && text.includes(row));
  return TABLE_HEADER.test(header) && hasRow && !text.includes(header)
    ? `${header}\n${text}`
    : text;
}

function findMissingNames(
  { fact, options, program, reads, target, view }: Reading,
  text: string,
  objects: readonly ObjectSnapshot[],
): Miss | undefined {
  const wanted = describeTarget(target);
  const nameOf = ({ metadata }: ObjectSnapshot): string => metadata.name ?? '';
  const isOneEnough = target.isOne || options.isAnyEnough;
  if (reads.every(({ name }) => name !== undefined)) {
    const read = reads.map(({ name }) => name!);
    if (isOneEnough || objects.every((one) => read.includes(nameOf(one)))) return undefined;
    return otherTarget(`That shows only ${formatNames(read)}. List all of ${wanted}.`);
  }
  const words = new Set(text.split(/[^\w.:-]+/).flatMap((word) => [word, ...word.split(/[.:]/)]));
  const all = findObjects(view, { ...target, name: '', isOne: false }).map(nameOf);
  const hasTarget = target.name
    ? [...words].some((word) => isNamed(target, word))
    : all.some((name) => words.has(name));
  if (!hasTarget) {
    // `describe nodes | grep Taints` names no node, but still covers them all.
    const isFiltered = reads.some(({ query }) => /Selector=/.test(query));
    const wasRead =
      !isFiltered || program.output.includes(target.name) || hasOwnLabel(reads, objects);
    const isNameless = fact !== undefined && wasRead && !all.some((name) => words.has(name));
    return isNameless ? undefined : otherTarget(`That doesn’t show ${wanted}.`);
  }
  // Pods and events come and go, so a list of them is never expected to be complete.
  if (isOneEnough || target.name || /^(pods|events)$/.test(target.resource)) return undefined;
  const left = all.filter((name) => !words.has(name));
  if (left.length === 0) return undefined;
  return otherTarget(`That leaves out ${formatNames(left.slice(0, 3))}. List all of ${wanted}.`);
}

function hasOwnLabel(reads: readonly ApiCall[], objects: readonly ObjectSnapshot[]): boolean {
  const labels = objects.flatMap(({ metadata }) => Object.entries(metadata.labels ?? {}));
  return reads.some(({ query }) =>
    labels.some(([key, value]) => decodeURIComponent(query).includes(`${key}=${value}`)),
  );
}

function isShown(
  { field, shows }: Fact,
  text: string,
  objects: readonly ObjectSnapshot[],
  program: ProgramRun,
  view: LabView,
): boolean {
  if (shows instanceof RegExp ? shows.test(text) : shows(text, objects)) return true;
  const filters = view.programs.filter(
    ({ command, startedUs }) => /^(jq|yq) /.test(command) && startedUs >= program.startedUs - 1_000,
  );
  const asked = [program, ...filters].map(({ command }) => command).join(' ');
  const hasValue = /\S/.test(text.replace(/^[A-Z_ -]+\n|<none>|<no value>|null/g, ''));
  return (
    hasValue && /jsonpath|custom-columns|template|\b[jy]q /.test(asked) && !!field?.test(asked)
  );
}
