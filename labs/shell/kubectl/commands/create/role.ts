import { RBAC_GROUP, type ClusterRole, type PolicyRule } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { metaOf, readName, sendObject } from './object.ts';
import { generatorFlags } from './create.ts';
import type { Discovery } from '../../client/discovery.ts';
import { Failure } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';

export const roleFlags: readonly Flag[] = [
  ...generatorFlags,
  make.list('verb'),
  make.list('resource'),
  make.list('resource-name'),
];

export const clusterRoleFlags: readonly Flag[] = [
  ...roleFlags,
  make.list('non-resource-url'),
  make.list('aggregation-rule'),
];

const verbsOfResources = [
  ...['*', 'get', 'delete', 'list', 'create', 'update', 'patch', 'watch', 'proxy'],
  ...['deletecollection', 'use', 'bind', 'escalate', 'impersonate'],
];
const verbsOfPaths = ['*', 'get', 'post', 'put', 'delete', 'patch', 'head', 'options'];

/** Maps each special verb to the only resources it's valid on. Discovery omits some of those. */
const specialVerbs: Readonly<Record<string, readonly string[]>> = {
  use: ['podsecuritypolicies.policy', 'podsecuritypolicies.extensions'],
  bind: [`roles.${RBAC_GROUP}`, `clusterroles.${RBAC_GROUP}`],
  escalate: [`roles.${RBAC_GROUP}`, `clusterroles.${RBAC_GROUP}`],
  impersonate: ['users.', 'serviceaccounts.', 'groups.', 'userextras.authentication.k8s.io'],
};

/** Source: kubectl pkg/cmd/create/create_role.go */
export function* createRole(session: Session): Task<number | Failure> {
  const name = readName(session, 'create role');
  if (name instanceof Failure) return name;
  if (listOf(session, 'verb').length === 0) {
    return new Failure('at least one verb must be specified');
  }
  if (listOf(session, 'resource').length === 0) {
    yield* warnOfVerbs(session);
    return new Failure('at least one resource must be specified');
  }
  const rules = yield* readRules(session);
  if (rules instanceof Failure) return rules;
  const path = `/apis/${RBAC_GROUP}/v1/namespaces/${session.namespace}/roles`;
  const role = { ...typeOf('Role'), metadata: metaOf(session, name), rules };
  return yield* sendObject(session, path, role);
}

/** Source: kubectl pkg/cmd/create/create_clusterrole.go */
export function* createClusterRole(session: Session): Task<number | Failure> {
  const name = readName(session, 'create clusterrole');
  if (name instanceof Failure) return name;
  const content = session.isGiven('aggregation-rule')
    ? readAggregation(session)
    : yield* readClusterRules(session);
  if (content instanceof Failure) return content;
  const role = { ...typeOf('ClusterRole'), metadata: { name }, ...content };
  return yield* sendObject(session, `/apis/${RBAC_GROUP}/v1/clusterroles`, role);
}

function typeOf(kind: string) {
  return { apiVersion: `${RBAC_GROUP}/v1`, kind };
}

/** The distinct values of a flag that can be repeated or comma-separated. */
function listOf(session: Session, flag: string): string[] {
  return [...new Set(session.list(flag).flatMap((words) => words.split(',')))].filter(Boolean);
}

function verbsOf(session: Session): string[] {
  const verbs = listOf(session, 'verb');
  return verbs.includes('*') ? ['*'] : verbs;
}

function readAggregation(session: Session): Pick<ClusterRole, 'aggregationRule'> | Failure {
  const others = ['non-resource-url', 'verb', 'resource', 'resource-name'];
  if (others.some((flag) => session.isGiven(flag))) {
    const why = 'without nonResourceURLs, verbs, resources or resourceNames';
    return new Failure(`aggregation rule must be specified ${why}`);
  }
  const pairs = listOf(session, 'aggregation-rule').map((pair) => pair.split(/=(.*)/s));
  const matchLabels = Object.fromEntries(pairs.map(([key = '', value = '']) => [key, value]));
  return { aggregationRule: { clusterRoleSelectors: [{ matchLabels }] } };
}

function* readClusterRules(session: Session): Task<{ rules: PolicyRule[] } | Failure> {
  const verbs = verbsOf(session);
  const paths = listOf(session, 'non-resource-url');
  const hasResources = listOf(session, 'resource').length > 0;
  if (verbs.length === 0) return new Failure('at least one verb must be specified');
  if (!hasResources && paths.length === 0) {
    return new Failure('one of resource or nonResourceURL must be specified');
  }
  const rules = hasResources ? yield* readRules(session) : [];
  if (rules instanceof Failure) return rules;
  const fault = paths.length > 0 ? checkPaths(verbs, paths) : undefined;
  if (fault !== undefined) return new Failure(fault);
  return { rules: paths.length > 0 ? [...rules, { verbs, nonResourceURLs: paths }] : rules };
}

function checkPaths(verbs: readonly string[], paths: readonly string[]): string | undefined {
  const wrong = verbs.find((verb) => !verbsOfPaths.includes(verb));
  if (wrong !== undefined) return `invalid verb: '${wrong}' for nonResourceURL`;
  for (const path of paths.filter((one) => one !== '*')) {
    if (!path.startsWith('/')) return 'nonResourceURL should start with /';
    if (path.slice(0, -1).includes('*')) {
      return "nonResourceURL only supports wildcard matches when '*' is at the end";
    }
  }
  return undefined;
}

function* warnOfVerbs(session: Session): Task<void> {
  for (const verb of verbsOf(session)) {
    if (verbsOfResources.includes(verb)) continue;
    yield* session.process.warn(`Warning: '${verb}' is not a standard resource verb\n`);
  }
}

/**
 * Builds one rule per API group. Fails on an unknown resource or a verb that doesn't apply to it.
 */
function* readRules(session: Session): Task<PolicyRule[] | Failure> {
  yield* warnOfVerbs(session);
  const discovery = yield* session.discovery();
  if (discovery instanceof Failure) return discovery;
  const verbs = verbsOf(session);
  const words = listOf(session, 'resource');
  const groups = new Map<string, string[]>();
  for (const word of words.includes('*') ? ['*'] : words) {
    const found = yield* readResource(discovery, word, verbs);
    if (found instanceof Failure) return found;
    const [group, resource] = found;
    groups.set(group, [...(groups.get(group) ?? []), resource]);
  }
  const resourceNames = listOf(session, 'resource-name');
  return [...groups]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([group, resources]) => ({
      verbs,
      resources,
      apiGroups: [group],
      ...(resourceNames.length > 0 && { resourceNames }),
    }));
}

/** Resolves `deploy.apps/scale` to `['apps', 'deployments/scale']`. */
function* readResource(
  discovery: Discovery,
  word: string,
  verbs: readonly string[],
): Task<readonly [group: string, resource: string] | Failure> {
  const [what = '', below] = word.split(/\/(.*)/s);
  const [, typed = '', typedGroup = ''] = /^([^.]*)\.?(.*)$/s.exec(what)!;
  if (typed === '') {
    return new Failure('resource must be specified if apiGroup/subresource specified');
  }
  const full = (name: string): string => (below === undefined ? name : `${name}/${below}`);
  if (typed === '*') return [typedGroup, full(typed)];
  const found = yield* discovery.find(what);
  const isFound = !(found instanceof Failure);
  const [group, name] = isFound ? [found.group, found.name] : [typedGroup, typed];
  const special = verbs.flatMap((verb) => (specialVerbs[verb] ? [verb] : []));
  const invalidVerb = special.find((verb) => !specialVerbs[verb]!.includes(`${name}.${group}`));
  if (invalidVerb !== undefined) {
    return new Failure(`can not perform '${invalidVerb}' on '${name}' in group '${group}'`);
  }
  if (!isFound && special.length === 0) return new Failure(found.text, found.text);
  return [group, full(name)];
}
