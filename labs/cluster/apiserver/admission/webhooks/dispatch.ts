// Source: apiserver admission/plugin/webhook/{mutating,validating}/dispatcher.go
import {
  copyOf,
  failure,
  forbidden,
  isSame,
  isStatus,
  timedOut,
  type Json,
  type StageLog,
  type Status,
} from '../../../api/index.ts';
import { applyOperations, type Operation } from '../../../api/json-patch.ts';
import { SECOND, wait, type Task } from '../../../kernel/index.ts';
import type { ExtensionContext } from '../../extensions/index.ts';
import { TIMED_OUT } from '../../storage/storage.ts';
import { isNamespace, type Attributes } from './attributes.ts';
import { callWebhook, describeRequest, type Failure, type Outcome } from './call.ts';
import { describeInactive, type Configurations, type Webhook } from './configurations.ts';
import { matchWebhook } from './match.ts';
import { WebhookMetrics } from './metrics.ts';

/** Source: apiserver admission/handler.go `timeToWaitForReady` */
const READY_TIMEOUT_US = 10 * SECOND;

const UNHANDLED = { logger: 'UnhandledError' };

/** Where upstream logs each kind of failure. */
const callers = {
  mutating: { open: 'dispatcher.go:210', error: 'dispatcher.go:214', closed: 'dispatcher.go:225' },
  validating: {
    open: 'dispatcher.go:205',
    error: 'dispatcher.go:213',
    closed: 'dispatcher.go:217',
  },
};

/** A call's effect on the request. `note` describes it for the stage log. */
interface Result {
  readonly refusal?: Status;
  readonly isChanged?: boolean;
  readonly isIgnored?: boolean;
  readonly note: string;
  /** The stage log has room for one webhook, and shows the one with the highest rank. */
  readonly rank: number;
}

export class Dispatcher {
  readonly metrics = new WebhookMetrics();
  readonly #context: ExtensionContext;
  readonly #configurations: Configurations;

  constructor(context: ExtensionContext, configurations: Configurations) {
    this.#context = context;
    this.#configurations = configurations;
  }

  /**
   * Calls the mutating webhooks in series. If one changed the object, the built-in plugins run
   * again, and so does each `IfNeeded` webhook whose object has changed since it was called.
   */
  *mutate(
    attributes: Attributes,
    stages?: StageLog,
    rerunBuiltIn?: () => Task<Status | undefined>,
  ): Task<Status | undefined> {
    const webhooks = yield* this.#list('mutating', attributes);
    if (isStatus(webhooks)) return webhooks;
    const results: Result[] = [];
    const changesSeen = new Map<Webhook, number>();
    let changes = 0;
    for (const round of [0, 1]) {
      for (const webhook of webhooks) {
        if (round === 1 && (changesSeen.get(webhook) ?? changes) === changes) continue;
        const version = yield* this.#match(webhook, attributes);
        if (isStatus(version)) return version;
        if (version === undefined) continue;
        const result = yield* this.#invoke(webhook, attributes, version, round);
        results.push(result);
        if (result.refusal) return conclude('mutating-admission', results, stages);
        if (result.isChanged) changes++;
        if (webhook.spec.reinvocationPolicy === 'IfNeeded') changesSeen.set(webhook, changes);
      }
      if (round === 1 || changes === 0) break;
      const before = JSON.stringify(attributes.object);
      const refusal = rerunBuiltIn && (yield* rerunBuiltIn());
      if (refusal) results.push({ refusal, note: 'Denied after a webhook’s patch', rank: 3 });
      if (refusal) break;
      if (before !== JSON.stringify(attributes.object)) changes++;
    }
    return conclude('mutating-admission', results, stages);
  }

  /** Calls the validating webhooks in parallel, waits for all, and returns the first refusal. */
  *validate(attributes: Attributes, stages?: StageLog): Task<Status | undefined> {
    const webhooks = yield* this.#list('validating', attributes);
    if (isStatus(webhooks)) return webhooks;
    const results: Result[] = [];
    const calls: Task<void>[] = [];
    for (const webhook of webhooks) {
      const version = yield* this.#match(webhook, attributes);
      if (isStatus(version)) return version;
      if (version) calls.push(collect(this.#invoke(webhook, attributes, version, 0), results));
    }
    const threads = calls.map((call) => this.#context.process.go(call));
    for (const thread of threads) yield* wait(thread.done);
    for (const { refusal } of results.filter((one) => one.refusal).slice(1)) {
      this.#context.log.error('dispatcher.go:242', 'Unhandled Error', refusal!.message, UNHANDLED);
    }
    return conclude('validating-admission', results, stages);
  }

  *#list(type: Webhook['view']['type'], attributes: Attributes): Task<Webhook[] | Status> {
    const { deadlineUs, name, resource } = attributes;
    const untilUs = Math.min(deadlineUs, this.#context.process.nowUs + READY_TIMEOUT_US);
    if (yield* this.#configurations.sync(untilUs)) {
      return this.#configurations.all.filter(({ view }) => view.type === type);
    }
    const of = { group: resource.group, resource: resource.plural };
    return forbidden(of, name, 'not yet ready to handle request');
  }

  *#match(webhook: Webhook, attributes: Attributes): Task<string | Status | undefined> {
    const version = yield* matchWebhook(this.#context, webhook.spec, attributes);
    if (version === undefined || !(yield* this.#configurations.isInactive(webhook))) return version;
    // System components write constantly and never show warnings.
    const isPerson = !attributes.user.name.startsWith('system:');
    if (isPerson) attributes.warnings.push(describeInactive(webhook.spec.name));
    return undefined;
  }

  *#invoke(webhook: Webhook, attributes: Attributes, version: string, round: number): Task<Result> {
    const { name, failurePolicy } = webhook.spec;
    const request = describeRequest(attributes, version);
    const key = `${webhook.id} ${round} ${JSON.stringify(request)}`;
    const outcome = attributes.calls?.get(key) ?? (yield* this.#call(webhook, attributes, request));
    attributes.calls?.set(key, outcome);
    if ('error' in outcome) {
      const note = `${name}: ${summarize(outcome)}`;
      if (this.#context.process.nowUs >= attributes.deadlineUs) {
        return { refusal: timedOut(TIMED_OUT), note, rank: 3 };
      }
      if (failurePolicy === 'Ignore') return { isIgnored: true, note: `Ignored ${note}`, rank: 2 };
      return { refusal: internalError(describeFailure(name, outcome)), note, rank: 3 };
    }
    attributes.warnings.push(...outcome.warnings);
    if (outcome.denial) return { refusal: outcome.denial, note: `Denied by ${name}`, rank: 3 };
    const isChanged = outcome.patch.length > 0 && applyPatch(name, outcome.patch, attributes);
    if (isStatus(isChanged)) return { refusal: isChanged, note: `${name}: bad patch`, rank: 3 };
    if (isChanged) return { isChanged, note: `Changed by ${name}`, rank: 1 };
    return { note: `Allowed by ${name}`, rank: 0 };
  }

  /** Makes one call, and records it in the view, the metrics and the log. */
  *#call(webhook: Webhook, attributes: Attributes, request: object): Task<Outcome> {
    const { process } = this.#context;
    const { view } = webhook;
    const startUs = process.nowUs;
    let outcome: Outcome;
    view.inFlight++;
    try {
      outcome = yield* callWebhook(this.#context, webhook, request, attributes.deadlineUs);
    } finally {
      view.inFlight--;
    }
    this.metrics.observe(view, attributes.operation, outcome, (process.nowUs - startUs) / SECOND);
    this.#log(webhook, outcome);
    const { namespace, operation, resource, subresource } = attributes;
    const action = `${operation} ${resource.plural}${subresource && `/${subresource}`}`;
    view.lastCallUs = process.nowUs;
    view.lastRequest = namespace && !isNamespace(resource) ? `${action} in ${namespace}` : action;
    view.lastPolicy = webhook.spec.failurePolicy;
    if ('error' in outcome) {
      Object.assign(view, { lastOutcome: 'failed', detail: summarize(outcome) });
    } else {
      const allowed = outcome.patch.length > 0 ? 'patched' : 'allowed';
      view.lastOutcome = outcome.denial ? 'denied' : allowed;
      view.detail = outcome.denial?.message?.replace(DENIAL_PREFIX, '') ?? action;
    }
    return outcome;
  }

  #log({ view: { failurePolicy, name, type } }: Webhook, outcome: Outcome): void {
    const { log } = this.#context;
    if (!('error' in outcome)) {
      if (!outcome.denial || type === 'mutating') return;
      const text = `rejected by webhook "${name}": ${formatStatusError(outcome.denial)}`;
      return log.plain('W', 'dispatcher.go:225', text);
    }
    const why = describeFailure(name, outcome);
    const way = failurePolicy === 'Ignore' ? 'open' : 'closed';
    log.plain('W', callers[type][way], `Failed calling webhook, failing ${way} ${name}: ${why}`);
    if (way === 'closed') return;
    log.error(callers[type].error, 'Unhandled Error', why, UNHANDLED);
  }
}

function* collect(call: Task<Result>, results: Result[]): Task<void> {
  results.push(yield* call);
}

/** Notes the most telling result in the stage log, and returns its refusal if it has one. */
function conclude(
  stage: 'mutating-admission' | 'validating-admission',
  results: readonly Result[],
  stages?: StageLog,
): Status | undefined {
  const [first] = results.toSorted((one, other) => other.rank - one.rank);
  if (!first) return undefined;
  // An ignored failure checked nothing, so it mustn't look like a pass.
  const outcome = first.isIgnored ? 'skipped' : 'passed';
  stages?.note(stage, first.refusal ? 'refused' : outcome, first.note);
  return first.refusal;
}

/** Returns whether the object changed. A patch that doesn't apply fails even with `Ignore`. */
function applyPatch(
  name: string,
  patch: readonly Operation[],
  attributes: Attributes,
): boolean | Status {
  const { object } = attributes;
  if (!object) {
    const what = 'attempted to modify the object, which is not supported for this operation';
    return internalError(`admission webhook "${name}" ${what}`);
  }
  let patched = copyOf(object) as unknown as Json;
  for (const operation of patch) {
    const next = applyOperations(patched, [operation]);
    if (next instanceof Error) return internalError(next.message);
    if (next === undefined) {
      const { op, path = '' } = operation;
      const why = `doc is missing path: ${op === 'add' ? `"${path}"` : path}: missing value`;
      return internalError(`${op} operation does not apply: ${why}`);
    }
    patched = next;
  }
  if (isSame(patched, object)) return false;
  const error = attributes.replace(patched);
  return error === undefined || internalError(error);
}

function internalError(message: string): Status {
  const details = { causes: [{ message }] };
  return failure(500, 'InternalError', `Internal error occurred: ${message}`, details);
}

function describeFailure(name: string, { error }: Failure): string {
  return `failed calling webhook "${name}": ${error}`;
}

const DENIAL_PREFIX = /^admission webhook "[^"]*" denied the request:? /;

const summaries: readonly (readonly [RegExp, string])[] = [
  [/deadline exceeded|timeout$/, 'timed out'],
  [/has expired.* is after/, 'certificate expired'],
  [/unknown authority/, 'unknown CA'],
  [/x509/, 'invalid certificate'],
  [/service ".*" not found/, 'no such Service'],
  [/REST client/, 'invalid caBundle'],
  [/could not find/, 'HTTP 404'],
];

/** A few words for the diagram. */
function summarize({ error }: Failure): string {
  const known = summaries.find(([pattern]) => pattern.test(error))?.[1];
  return (
    known ?? /connection refused|no route to host|no such host/.exec(error)?.[0] ?? 'call failed'
  );
}

/** Go's `%#v` for a StatusError without details. */
function formatStatusError({ code, message, reason = '' }: Status): string {
  const list =
    'SelfLink:"", ResourceVersion:"", Continue:"", RemainingItemCount:(*int64)(nil), ' +
    'ShardInfo:(*v1.ShardInfo)(nil)';
  const meta = `TypeMeta:v1.TypeMeta{Kind:"", APIVersion:""}, ListMeta:v1.ListMeta{${list}}`;
  const fields = `Status:"Failure", Message:${JSON.stringify(message)}, Reason:"${reason}"`;
  const status = `${meta}, ${fields}, Details:(*v1.StatusDetails)(nil), Code:${code}`;
  return `&errors.StatusError{ErrStatus:v1.Status{${status}}}`;
}
