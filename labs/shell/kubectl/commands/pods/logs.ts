import type { KubeList, KubeObject, Pod } from '../../../../cluster/api/index.ts';
import { Condition, SECOND, wait, type Task } from '../../../../cluster/kernel/index.ts';
import { usageFailure } from '../../objects/change.ts';
import type { Client, Query } from '../../client/client.ts';
import { Failure } from '../../cli/failure.ts';
import { make, parseDuration, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';
import { chooseContainer, fetchNamed, findSelectedPods } from './choose-pod.ts';

export const logsFlags: readonly Flag[] = [
  make.bool('all-containers'),
  make.bool('all-pods'),
  make.text('container', '', 'c'),
  make.bool('follow', 'f'),
  make.bool('ignore-errors'),
  make.bool('insecure-skip-tls-verify-backend'),
  make.count('limit-bytes', '0'),
  make.count('max-log-requests', '5'),
  make.span('pod-running-timeout', '20s'),
  make.bool('prefix'),
  make.bool('previous', 'p'),
  make.text('selector', '', 'l'),
  make.span('since', '0s'),
  make.text('since-time'),
  make.count('tail', '-1'),
  make.bool('timestamps'),
];

const USAGE =
  "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\n" +
  'POD or TYPE/NAME is a required argument for the logs command';

interface Source {
  readonly pod: string;
  readonly container: string;
  readonly path: string;
}

/**
 * `kubectl logs`. Without `--follow`, several logs are printed in pod order, which real kubectl
 * does not guarantee.
 *
 * Source: kubectl pkg/cmd/logs/logs.go, pkg/polymorphichelpers/logsforobject.go
 */
export function* logs(session: Session): Task<number | Failure> {
  const wrong = checkArgs(session);
  if (wrong) return wrong;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const pods = yield* findPods(session, client);
  if (pods instanceof Failure) return pods;
  const sources = yield* findSources(session, pods);
  if (sources instanceof Failure) return sources;
  const query = logQuery(session);
  if (!session.isOn('follow') || sources.length < 2) {
    for (const source of sources) {
      const failed = yield* copyLog(session, client, source, query);
      if (failed) return failed;
    }
    return 0;
  }
  const most = Number(session.text('max-log-requests'));
  if (sources.length <= most) return yield* followAll(session, client, sources, query);
  const what = `you are attempting to follow ${sources.length} log streams`;
  const why = `but maximum allowed concurrency is ${most}, use --max-log-requests to increase`;
  return new Failure(`${what}, ${why} the limit`);
}

function checkArgs(session: Session): Failure | undefined {
  const { args } = session;
  const hasSelector = session.text('selector') !== '';
  if (args.length > 2 || (args.length === 0 && !hasSelector)) return usageFailure('logs', USAGE);
  if (args.length === 1 && hasSelector) {
    return usageFailure('logs', 'only a selector (-l) or a POD name is allowed');
  }
  if (session.isGiven('since') && session.isGiven('since-time')) {
    return new Failure('at most one of `sinceTime` or `sinceSeconds` may be specified');
  }
  const container = session.text('container') || (args[1] ?? '');
  if (session.isOn('all-containers') && container !== '') {
    const what = '--all-containers=true should not be specified with container name';
    return new Failure(`${what} ${container}`);
  }
  if (session.isGiven('container') && args.length === 2) {
    return new Failure('only one of -c or an inline [CONTAINER] arg is allowed');
  }
  if (Number(session.text('limit-bytes')) < 0) {
    return new Failure('--limit-bytes must be greater than 0');
  }
  if ((parseDuration(session.text('since')) ?? 0) < 0) {
    return new Failure('--since must be greater than 0');
  }
  if (Number(session.text('tail')) < -1) {
    return new Failure('--tail must be greater than or equal to -1');
  }
  return undefined;
}

function* findPods(session: Session, client: Client): Task<readonly Pod[] | Failure> {
  const { namespace, process } = session;
  const [word] = session.args;
  if (word === undefined) {
    const query = { labelSelector: session.text('selector'), limit: '500' };
    const list = yield* client.get<KubeList<Pod>>(`/api/v1/namespaces/${namespace}/pods`, query);
    if (list instanceof Failure) return list;
    if (list.items.length === 0) {
      yield* process.warn(`No resources found in ${namespace} namespace.\n`);
    }
    return list.items;
  }
  const object: KubeObject | Failure = yield* fetchNamed(session, client, word);
  if (object instanceof Failure) {
    if (!object.isNotFound) return object;
    const where = `in namespace "${namespace}"`;
    return new Failure(`error from server (NotFound): ${object.text} ${where}`);
  }
  if (object.kind === 'Pod') return [object as Pod];
  const pods = yield* findSelectedPods(session, client, object, 'get the logs from');
  if (pods instanceof Failure || session.isOn('all-pods')) return pods;
  if (pods.length > 1) {
    const first = pods[0]!.metadata.name;
    yield* process.warn(`Found ${pods.length} pods, using pod/${first}\n`);
  }
  return pods.slice(0, 1);
}

function* findSources(session: Session, pods: readonly Pod[]): Task<readonly Source[] | Failure> {
  const sources: Source[] = [];
  const wanted = session.text('container') || (session.args[1] ?? '');
  for (const pod of pods) {
    const { name = '', namespace } = pod.metadata;
    const path = `/api/v1/namespaces/${namespace}/pods/${name}/log`;
    const add = (container: string): void => void sources.push({ pod: name, container, path });
    if (session.isOn('all-containers')) {
      const { containers, ephemeralContainers = [], initContainers = [] } = pod.spec;
      for (const spec of [...initContainers, ...containers, ...ephemeralContainers]) {
        add(spec.name);
      }
      continue;
    }
    const container = yield* chooseContainer(session, pod, wanted);
    if (container instanceof Failure) return container;
    add(container);
  }
  return sources;
}

/** Source: `ToLogOptions` */
function logQuery(session: Session): Query {
  const sinceUs = parseDuration(session.text('since')) ?? 0;
  const isSelecting = session.text('selector') !== '' && !session.isGiven('tail');
  const tail = isSelecting ? '10' : session.text('tail');
  const all = {
    follow: session.isOn('follow') && 'true',
    insecureSkipTLSVerifyBackend: session.isOn('insecure-skip-tls-verify-backend') && 'true',
    limitBytes: session.text('limit-bytes') !== '0' && session.text('limit-bytes'),
    previous: session.isOn('previous') && 'true',
    sinceSeconds: sinceUs > 0 && String(Math.round(sinceUs / SECOND)),
    sinceTime: session.text('since-time'),
    tailLines: tail !== '-1' && tail,
    timestamps: session.isOn('timestamps') && 'true',
  };
  return Object.fromEntries(
    Object.entries(all).flatMap(([name, value]) => (value ? [[name, value]] : [])),
  );
}

/**
 * Streams one log to stdout until it ends. Returns a failure if the request fails or the stream
 * breaks.
 */
function* copyLog(
  session: Session,
  client: Client,
  { container, path, pod }: Source,
  query: Query,
): Task<Failure | undefined> {
  const stream = yield* client.stream(path, { ...query, container });
  const isPrefixed = session.isOn('prefix') || session.isOn('all-pods');
  const prefix = isPrefixed ? `[pod/${pod}/${container}] ` : '';
  if (stream instanceof Failure) return yield* tolerate(session, stream);
  for (let text = yield* stream(); text !== undefined; text = yield* stream()) {
    if (text instanceof Failure) return yield* tolerate(session, text);
    yield* session.process.print(prefix === '' ? text : text.replace(/^(?=.)/gm, prefix));
  }
  return undefined;
}

function* tolerate(session: Session, failed: Failure): Task<Failure | undefined> {
  if (!session.isOn('ignore-errors')) return failed;
  yield* session.process.print(`error: ${failed.text}\n`);
  return undefined;
}

/** Follows several logs at once, until all have ended or one has failed. */
function* followAll(
  session: Session,
  client: Client,
  sources: readonly Source[],
  query: Query,
): Task<number | Failure> {
  const ended = new Condition();
  const outcome: { open: number; failed?: Failure } = { open: sources.length };
  const follow = function* (source: Source): Task<void> {
    const failed = yield* copyLog(session, client, source, query);
    if (failed) outcome.failed ??= failed;
    outcome.open--;
    ended.notify();
  };
  for (const source of sources) session.process.go(follow(source));
  while (outcome.open > 0 && outcome.failed === undefined) yield* wait(ended.changed);
  return outcome.failed ?? 0;
}
