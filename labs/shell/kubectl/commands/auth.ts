import type { KubeObject, PolicyRule, UserInfo } from '../../../cluster/api/index.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { alignTabs, tableStyle } from '../../tab-writer.ts';
import type { Client } from '../client/client.ts';
import { Failure } from '../cli/failure.ts';
import { make, printFlags, type Flag } from '../cli/flags.ts';
import { formatOutput } from '../printers/output.ts';
import { formatRules } from '../printers/policy-rules.ts';
import type { Session } from '../client/session.ts';

export const canIFlags: readonly Flag[] = [
  make.bool('all-namespaces', 'A'),
  make.bool('quiet', 'q'),
  make.text('subresource'),
  make.bool('list'),
  make.bool('no-headers'),
];

const verbsOfResources = [
  ...['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection', 'use'],
  ...['bind', 'impersonate', '*', 'approve', 'sign', 'escalate', 'attest'],
];
const verbsOfPaths = ['get', 'put', 'post', 'head', 'options', 'delete', 'patch', '*'];

/**
 * Creates a review object, such as a SelfSubjectAccessReview, and returns the server's response.
 */
function* createReview<T>(client: Client, kind: string, spec?: object): Task<T | Failure> {
  const group = kind === 'SelfSubjectReview' ? 'authentication.k8s.io' : 'authorization.k8s.io';
  const apiVersion = `${group}/v1`;
  const body = { apiVersion, kind, metadata: {}, ...(spec && { spec }) };
  return yield* client.call<T>('POST', `/apis/${apiVersion}/${kind.toLowerCase()}s`, { body });
}

/**
 * `kubectl auth can-i`: asks the API server whether the user is authorized for an action.
 *
 * Source: kubectl pkg/cmd/auth/cani.go
 */
export function* canI(session: Session): Task<number | Failure> {
  const { args } = session;
  if (session.isOn('list')) return yield* listPermissions(session);
  if (args.length !== 2) {
    const why = 'you must specify two arguments: verb resource or verb resource/resourceName.';
    return new Failure(`${why}\nSee 'kubectl auth can-i -h' for help and examples.`);
  }
  const [verb = '', what = ''] = args;
  const asked = what.startsWith('/')
    ? yield* readPath(session, verb, what)
    : yield* readResource(session, verb, what);
  if (asked instanceof Failure) return asked;
  if (session.isOn('no-headers')) {
    return new Failure('--no-headers cannot be set without --list specified');
  }
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  interface Answer {
    readonly status: { allowed: boolean; reason?: string; evaluationError?: string };
  }
  const answer = yield* createReview<Answer>(client, 'SelfSubjectAccessReview', asked);
  if (answer instanceof Failure) return answer;
  const { allowed, evaluationError, reason } = answer.status;
  const why = [reason, evaluationError].filter(Boolean).map((text) => ` - ${text}`);
  const verdict = allowed ? 'yes' : `no${why.join('')}`;
  if (!session.isOn('quiet')) yield* session.process.print(`${verdict}\n`);
  return allowed ? 0 : 1;
}

/** Real kubectl prints a blank line after these warnings. */
function warn({ process }: Session, text: string): Task<unknown> {
  return process.warn(`Warning: ${text}\n\n`);
}

function* readPath(session: Session, verb: string, path: string): Task<object | Failure> {
  if (session.text('subresource') !== '') {
    return new Failure('--subresource can not be used with NonResourceURL');
  }
  if (!verbsOfPaths.includes(verb)) yield* warn(session, `verb '${verb}' is not a known verb`);
  return { nonResourceAttributes: { path, verb } };
}

function* readResource(session: Session, verb: string, what: string): Task<object | Failure> {
  const [type = '', name = ''] = what.split(/\/(.*)/s);
  const discovery = yield* session.discovery();
  if (discovery instanceof Failure) return discovery;
  const found = type === '*' ? undefined : yield* discovery.find(type);
  const isKnown = found !== undefined && !(found instanceof Failure);
  if (found instanceof Failure && !['users', 'groups'].includes(type)) {
    const [, resource, group] = /^([^.]*)\.?(.*)$/.exec(type.toLowerCase())!;
    const where = group === '' ? '' : ` in group '${group}'`;
    yield* warn(session, `the server doesn't have a resource type '${resource}'${where}`);
  }
  const isEverywhere = session.isOn('all-namespaces');
  if (!isEverywhere) {
    if (isKnown && !found.isNamespaced) {
      const where = found.group === '' ? '' : ` in group '${found.group}'`;
      yield* warn(session, `resource '${found.name}' is not namespace scoped${where}`);
    }
    if (!verbsOfResources.includes(verb)) {
      yield* warn(session, `verb '${verb}' is not a known verb`);
    }
  }
  const subresource = session.text('subresource');
  const resourceAttributes = {
    verb,
    resource: isKnown ? found.name : type,
    ...(isKnown && found.group !== '' && { group: found.group }),
    ...(!isEverywhere && { namespace: session.namespace }),
    ...(subresource !== '' && { subresource }),
    ...(name !== '' && { name }),
  };
  return { resourceAttributes };
}

function* listPermissions(session: Session): Task<number | Failure> {
  if (session.args.length > 0) {
    return new Failure('list option must be specified with no arguments');
  }
  const incompatibleFlags = ['quiet', 'all-namespaces', 'subresource'];
  if (incompatibleFlags.some((flag) => session.isGiven(flag))) {
    const why = 'with neither quiet, all-namespaces nor subresource options';
    return new Failure(`list option can't be specified ${why}`);
  }
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  interface Answer {
    readonly status: {
      readonly resourceRules: PolicyRule[];
      readonly nonResourceRules: PolicyRule[];
      readonly incomplete: boolean;
      readonly evaluationError?: string;
    };
  }
  const { namespace, process } = session;
  const answer = yield* createReview<Answer>(client, 'SelfSubjectRulesReview', { namespace });
  if (answer instanceof Failure) return answer;
  const { evaluationError = '', incomplete, nonResourceRules, resourceRules } = answer.status;
  if (incomplete) {
    yield* process.warn(`Warning: the list may be incomplete: ${evaluationError}\n`);
  }
  const rows = formatRules([...resourceRules, ...nonResourceRules]);
  const titles = ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs'];
  if (!session.isOn('no-headers')) rows.unshift(titles);
  yield* process.print(formatTable(rows));
  return 0;
}

function formatTable(rows: readonly (readonly string[])[]): string {
  return alignTabs(rows.map((row) => `${row.join('\t')}\n`).join(''), tableStyle);
}

export const whoAmIFlags: readonly Flag[] = printFlags;

/** Source: kubectl pkg/cmd/auth/whoami.go */
export function* whoAmI(session: Session): Task<number | Failure> {
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  type Answer = KubeObject & { status: { userInfo: UserInfo } };
  const answer = yield* createReview<Answer>(client, 'SelfSubjectReview');
  if (answer instanceof Failure) {
    const what = 'the selfsubjectreviews API is not enabled in the cluster';
    if (answer.status?.code !== 403) return answer;
    return new Failure(`${what} or you do not have permission to call it`);
  }
  const text = formatOutput(session, answer);
  if (text instanceof Failure) return text;
  yield* session.process.print(text ?? formatTable(rowsOf(answer.status.userInfo)));
  return 0;
}

function rowsOf({ extra = {}, groups = [], uid, username = '' }: UserInfo): string[][] {
  const rows = [['ATTRIBUTE', 'VALUE']];
  if (username !== '') rows.push(['Username', username]);
  if (uid) rows.push(['UID', uid]);
  if (groups.length > 0) rows.push(['Groups', `[${groups.join(' ')}]`]);
  for (const key of Object.keys(extra).sort()) {
    rows.push([`Extra: ${key}`, `[${extra[key]!.join(' ')}]`]);
  }
  return rows;
}
