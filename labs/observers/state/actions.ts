import type {
  Connection,
  Destination,
  DialError,
  Kernel,
  Message,
  Process,
  Tap,
} from '../../cluster/kernel/index.ts';
import { isStreamMessage } from '../requests/stream-message.ts';
import { apiRequestOf } from '../trace/api-request.ts';
import { answerCall, isWrite, kindOf, openCall, succeeded } from '../trace/call.ts';
import type { ApiObject, Call } from '../trace/call.ts';
import type { ActionState } from './action-shape.ts';
import { programOf } from './hosts.ts';

const ACTIONS_MAX = 5;
const UNNAMED = { request: '', kind: '', namespace: '', name: '', subresource: '' };

interface Command {
  readonly open: WeakMap<Connection, Map<number, Call>>;
  readonly evicted: Set<string>;
  readonly delayed: Set<string>;
  action?: ActionState;
}

interface Written extends ApiObject {
  readonly roleRef?: { readonly name: string };
  readonly subjects?: readonly { readonly name: string }[];
  readonly webhooks?: readonly {
    readonly namespaceSelector?: {
      readonly matchExpressions?: readonly { key: string; operator: string; values?: string[] }[];
    };
  }[];
}

/** Records what the reader asked of the API, which two scenes can't tell from its side effects. */
export class RecentActions implements Tap {
  readonly #commands = new WeakMap<Process, Command>();
  #actions: readonly ActionState[] = [];

  constructor(kernel: Kernel) {
    kernel.network.taps.push(this);
  }

  read(): { actions?: readonly ActionState[] } {
    return this.#actions.length > 0 ? { actions: this.#actions } : {};
  }

  dialling(process: Process): void {
    if (!process.isTyped || process.cause?.isHidden || this.#commands.has(process)) return;
    if (!/^(kubectl|curl)$/.test(programOf(process))) return;
    const command: Command = { open: new WeakMap(), evicted: new Set(), delayed: new Set() };
    this.#commands.set(process, command);
    // Without an API server, kubectl never gets as far as asking for the log.
    if (process.argv[1] === 'logs')
      this.#record(command, { ...UNNAMED, atUs: process.nowUs, subresource: 'log' });
  }

  dialled({ nowUs }: Process, _wanted: Destination, result: Connection | DialError): void {
    const command = typeof result === 'string' ? undefined : this.#commandAt(result.peer);
    if (command?.action?.subresource !== 'portforward') return;
    const connections = (command.action.connections ?? 0) + 1;
    this.#record(command, { ...command.action, atUs: nowUs, connections });
  }

  datagram(): void {}

  ended(): void {}

  sent(from: Connection, to: Connection, { body }: Message): void {
    const [sender, receiver] = [this.#commandAt(from), this.#commandAt(to)];
    if (!(sender ?? receiver) || !isStreamMessage(body) || !body.frame) return;
    const { frame, stream } = body;
    if (frame.request) {
      if (!sender || !from.process) return;
      const call = openCall([from.process], frame, true);
      if (call.resource)
        sender.open.set(from, (sender.open.get(from) ?? new Map()).set(stream, call));
      return;
    }
    const call = receiver?.open.get(to)?.get(stream);
    if (!receiver || !call || !answerCall(call, frame)) return;
    receiver.open.get(to)!.delete(stream);
    this.#handleAnswer(receiver, call);
  }

  #commandAt(end: Connection | undefined): Command | undefined {
    return end?.process?.isTyped ? this.#commands.get(end.process) : undefined;
  }

  #handleAnswer(command: Command, call: Call): void {
    const { name, namespace, subresource } = call.resource!;
    const { action, delayed, evicted } = command;
    if (succeeded(call) && isDryRun(call)) return;
    if (subresource === 'eviction' && isWrite(call) && (succeeded(call) || call.status === '429')) {
      (succeeded(call) ? evicted : delayed).add(`${namespace}/${name}`);
      const held = [...delayed].filter((pod) => !evicted.has(pod)).length;
      const drain = { evicted: evicted.size, delayed: delayed.size, held };
      return this.#record(command, { ...actionOf(call), drain });
    }
    const isNews =
      isWrite(call) || /^(log|portforward)$/.test(subresource) || /^40[13]$/.test(call.status!);
    // A command is known by its first refusal, or else by its first request.
    const isFirst = !action?.status || (action.status < 400 && !succeeded(call));
    if (isNews && isFirst) this.#record(command, actionOf(call));
  }

  #record(command: Command, action: ActionState): void {
    const others = this.#actions.filter((one) => one !== command.action);
    this.#actions = [...others, action].slice(-ACTIONS_MAX);
    command.action = action;
  }
}

/** A deletion has its options in its body. */
function isDryRun({ body, method, path }: Call): boolean {
  if (/[?&]dryRun=/.test(path)) return true;
  if (method !== 'DELETE') return false;
  return (typeof body === 'string' ? body : JSON.stringify(body ?? {})).includes('"dryRun"');
}

function actionOf(call: Call): ActionState {
  const { name, namespace, subresource } = call.resource!;
  const { metadata, roleRef, subjects, webhooks }: Partial<Written> = call.object ?? {};
  // A custom resource may use the same field names for anything.
  const isIn = (group: string): boolean => call.path.startsWith(`/apis/${group}.k8s.io/`);
  const subject = isIn('rbac.authorization') && subjects?.[0]?.name;
  return {
    atUs: call.answeredUs!,
    request: apiRequestOf(call, true).request,
    status: Number(call.status),
    kind: kindOf(call),
    namespace,
    name: name || (metadata?.name ?? ''),
    subresource,
    ...(metadata?.deletionTimestamp && { finalizers: metadata.finalizers ?? [] }),
    ...(subject && roleRef && { grant: { role: roleRef.name, subject } }),
    ...(isIn('admissionregistration') && webhooks && { excluded: findExcluded(webhooks) }),
  };
}

function findExcluded(webhooks: NonNullable<Written['webhooks']>): string[] {
  const [first = [], ...others] = webhooks.map(({ namespaceSelector }) =>
    (namespaceSelector?.matchExpressions ?? []).flatMap(({ key, operator, values }) =>
      key === 'kubernetes.io/metadata.name' && operator === 'NotIn' ? (values ?? []) : [],
    ),
  );
  return first.filter((name) => others.every((names) => names.includes(name)));
}
