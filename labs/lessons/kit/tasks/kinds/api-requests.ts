/* Requests to the API that leave no lasting state: refused, reverted or failed ones. */
import { failed, matches } from '../../checks/programs.ts';
import type { ProgramRun } from '../../definition/lesson.ts';
import { miss, otherTarget, type Miss, type RunCheck } from '../check.ts';
import {
  apiCallsOf,
  describeKind,
  describeTarget,
  hasSucceeded,
  isNamed,
  isWrite,
  parseTarget,
  type ApiCall,
  type ObjectTarget,
} from './object-target.ts';

export interface SentOptions {
  /** The response that it has to get. Default: any success */
  readonly status?: number;
  /** What its body has to contain, and the line for a reader who sent something else. */
  readonly body?: readonly [pattern: RegExp, otherwise: string];
  /** How many objects it has to be sent for. Default: 1 */
  readonly count?: number;
}

type Verb = 'get' | 'create' | 'update' | 'delete';
const METHODS: Readonly<Record<Verb, RegExp>> = {
  get: /GET/,
  create: /POST/,
  update: /PUT|PATCH/,
  delete: /DELETE/,
};
const REASONS: Readonly<Record<number, string>> = {
  401: 'isn’t authenticated',
  403: 'is forbidden',
  404: 'names something that doesn’t exist',
  409: 'conflicts with an existing object',
  422: 'is invalid',
};

const verbOf = ({ method, subresource }: ApiCall): Verb | undefined =>
  subresource === 'eviction'
    ? 'delete'
    : (Object.keys(METHODS) as Verb[]).find((verb) => METHODS[verb].test(method));

/** A program asked the API to do this to the object. Prefer a state check, if the change lasts. */
export function sent(verb: Verb, object: string, options: SentOptions = {}): RunCheck {
  const target = parseTarget(object);
  const { body, count = 1, status } = options;
  const isOwn = (call: ApiCall): boolean =>
    call.resource === target.resource &&
    (call.namespace ?? target.namespace) === target.namespace &&
    (call.name === undefined ? verb === 'get' || !target.name : isNamed(target, call.name));
  const hasOutcome = (call: ApiCall): boolean =>
    status === undefined ? hasSucceeded(call) : call.status === status;
  // kubectl gets an object before it changes it, so a refusal may come at that request.
  const callsOf = (program: ProgramRun): ApiCall[] =>
    apiCallsOf(program).filter(
      (call) => verbOf(call) === verb || (!hasSucceeded(call) && isVerbOf(program, verb)),
    );
  return {
    target: { kind: 'api', object },
    topic: object,
    isReadOnly: verb === 'get',
    count,
    countIn: (program) => callsOf(program).filter((call) => isOwn(call) && hasOutcome(call)).length,
    judgeRun(program) {
      const calls = callsOf(program);
      const own = calls.filter(isOwn);
      if (own.length === 0) return explainOtherCall(program, verb, calls, target);
      const right = own.find(hasOutcome);
      if (right === undefined) return explainOutcome(own[0]!, status);
      if (right.query.includes('dryRun=') && status === undefined) return DRY_RUN;
      return body && !body[0].test(right.body) ? otherTarget(body[1]) : 'done';
    },
  };
}

const DRY_RUN = miss('That was a dry run, which changes nothing.');

function isVerbOf(program: ProgramRun, verb: Verb): boolean {
  const commands = {
    get: /kubectl (get|describe) /,
    create: /kubectl (create|run|expose|apply) /,
    update: /kubectl (scale|patch|edit|label|annotate|set|apply|replace) /,
    delete: /kubectl delete /,
  };
  return matches(program, commands[verb]);
}

function explainOtherCall(
  program: ProgramRun,
  verb: Verb,
  [call]: readonly ApiCall[],
  target: ObjectTarget,
): Miss | undefined {
  const wanted = describeTarget(target);
  if (call === undefined) {
    const [other] = apiCallsOf(program).filter(({ resource }) => resource === target.resource);
    // A reader may look a name up first.
    if (other && (isWrite(other) || !hasSucceeded(other)) && !isVerbOf(program, verb)) {
      return miss(`That request was to ${verbOf(other)} it, and this task is to ${verb} it.`);
    }
    const isEmpty = isVerbOf(program, verb) && /No resources found|no objects/.test(program.output);
    return isEmpty ? miss(`That matched none of ${wanted}. Check the selector.`) : undefined;
  }
  if (call.resource !== target.resource)
    return miss(`That was about ${describeKind(call.resource)}, not ${wanted}.`);
  const blame = hasSucceeded(call) ? otherTarget : miss;
  if (call.namespace !== target.namespace) {
    return blame(`That was the namespace \`${call.namespace}\`, not \`${target.namespace}\`.`);
  }
  if (call.status === 404) {
    return miss(`There’s no \`${call.name}\`. Use the full name, which Tab completes.`);
  }
  return blame(`That was \`${call.name}\`, not ${target.isOne ? '' : 'one of '}${wanted}.`);
}

function explainOutcome(call: ApiCall, wanted?: number): Miss {
  const expected = wanted && ` This task is about one that ${REASONS[wanted] ?? 'fails'}.`;
  if (hasSucceeded(call)) return miss(`That request was accepted.${expected}`);
  const reason = REASONS[call.status ?? 0];
  return miss(`That request ${reason ?? 'failed'}.${expected || ''}`);
}

/** Any change to any object was accepted, for a task that says “prove that it accepts changes”. */
export const anyWrite: RunCheck = {
  target: { kind: 'api', object: '' },
  judgeRun(program) {
    const calls = apiCallsOf(program);
    const writes = calls.filter(isWrite);
    const accepted = writes.find(hasSucceeded);
    if (accepted) return accepted.query.includes('dryRun=') ? DRY_RUN : 'done';
    if (writes.some(({ status }) => status === 409))
      return miss('That name is taken. Use another.');
    if (writes.length > 0 || !calls.some(hasSucceeded)) return explainFailure(program);
    return miss('That only read from the API. Create, change or delete something.');
  },
};

/** Any request to the API was answered, for a task that says “check that `kubectl` works”. */
export const anyAnswer: RunCheck = {
  target: { kind: 'api', object: '' },
  isReadOnly: true,
  judgeRun(program) {
    if (!matches(program, /kubectl /)) return undefined;
    if (program.requests.some(({ status = Infinity }) => status < 400)) {
      // kubectl asks the API which types exist, but all that the reader sees is an error.
      const isTypo = failed(program, /kubectl /) && program.output.includes(NO_SUCH_TYPE);
      return isTypo ? MISTYPED : 'done';
    }
    return program.code === 0 ? LOCAL : explainFailure(program);
  },
};

const NO_SUCH_TYPE = "the server doesn't have a resource type";
const MISTYPED = miss('There’s no such resource type. Check its spelling, and try again.');
const LOCAL = miss('That command doesn’t need the API server. Ask for something in the cluster.');

/** Whether kubectl got no answer from the API, as opposed to a refusal or a usage error. */
function isApiFailure(program: ProgramRun): boolean {
  const { addresses, output, requests } = program;
  return (
    failed(program, /kubectl /) &&
    addresses.length > 0 &&
    !output.includes('localhost:8080') &&
    !requests.some(({ status = 0 }) => status >= 400 && status < 500 && status !== 429)
  );
}

/** For a task that the cluster is able to do, so that trying again can succeed. */
export function explainFailure(program: ProgramRun): Miss | undefined {
  if (!isApiFailure(program)) return undefined;
  return miss('The API didn’t answer. Recovery takes a few seconds, so try again.');
}

export interface ApiFailureOptions {
  /** What the command has to be, and the line for a reader who tried another. */
  readonly command?: readonly [pattern: RegExp, otherwise: string];
}

/** kubectl tried to reach the API, and got no answer. */
export function apiFails({ command }: ApiFailureOptions = {}): RunCheck {
  return {
    target: { kind: 'api', object: '' },
    isReadOnly: true,
    judgeRun(program) {
      if (!matches(program, /kubectl /)) return undefined;
      if (isApiFailure(program)) {
        return command && !matches(program, command[0]) ? otherTarget(command[1]) : 'done';
      }
      if (program.addresses.length === 0) {
        return program.code === 0 ? LOCAL : miss('kubectl refused that before it sent anything.');
      }
      return program.code === 0
        ? miss('The API still answered that. Try again in a few seconds.')
        : miss('That failed for another reason. Read the error, and correct the command.');
    },
  };
}
