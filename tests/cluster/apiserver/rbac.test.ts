import { describe, expect, test } from 'vitest';
import {
  RBAC_GROUP,
  kinds,
  type ClusterRole,
  type PolicyRule,
} from '../../../labs/cluster/api/index.ts';
import { escalation } from '../../../labs/cluster/apiserver/admission/escalation.ts';
import type { Admission } from '../../../labs/cluster/apiserver/admission/index.ts';
import { findMissing } from '../../../labs/cluster/apiserver/authorization/rules.ts';
import type { User } from '../../../labs/cluster/apiserver/pipeline/request.ts';
import { aggregateRules } from '../../../labs/cluster/controllers/clusterrole-aggregation/index.ts';
import { authorizerFor, parseRequest, type TestObject } from './authorizers.ts';

const alice: User = { name: 'alice', groups: ['developers'] };
const toAlice = { kind: 'User', name: 'alice' };

const rule = (verbs: string, resources: string, group = '', names?: string[]): PolicyRule => ({
  verbs: verbs.split(','),
  apiGroups: [group],
  resources: resources.split(','),
  ...(names && { resourceNames: names }),
});
const urls = (...nonResourceURLs: string[]): PolicyRule => ({ verbs: ['get'], nonResourceURLs });
const getPods = rule('get', 'pods');
const everything = rule('*', '*', '*');

function role(namespace: string, rules: PolicyRule[], name = 'role'): TestObject {
  return { kind: namespace ? 'Role' : 'ClusterRole', metadata: { namespace, name }, rules };
}

function binding(namespace: string, to: TestObject, subject: object = toAlice): TestObject {
  return {
    kind: namespace ? 'RoleBinding' : 'ClusterRoleBinding',
    metadata: { namespace, name: 'binding' },
    roleRef: { kind: to.kind, name: to.metadata.name },
    subjects: [subject],
  };
}

function grant(namespace: string, rules: PolicyRule[]): TestObject[] {
  return [role(namespace, rules), binding(namespace, role(namespace, rules))];
}

function may(objects: TestObject[], request: string, user = alice): boolean {
  return authorizerFor(['RBAC'], objects).authorize(parseRequest(user, request)).isAllowed;
}

test.each<[string, PolicyRule, allowed: string, denied: string]>([
  ['verbs match exactly', rule('get,watch', 'pods'), 'watch pods', 'list pods'],
  [
    'delete is not deletecollection',
    rule('delete', 'pods'),
    'delete pods a',
    'deletecollection pods',
  ],
  ['* matches any verb', rule('*', 'pods'), 'evict pods a', 'get secrets a'],
  [
    'the core group is not a wildcard',
    rule('get', 'events'),
    'get events a',
    'get events.events.k8s.io a',
  ],
  [
    'a named group excludes the core group',
    rule('get', 'pods', 'apps'),
    'get pods.apps a',
    'get pods a',
  ],
  ['* matches any group', rule('get', 'jobs', '*'), 'get jobs.batch a', 'get cronjobs.batch a'],
  ['a resource excludes its subresources', getPods, 'get pods a', 'get pods/log a'],
  ['a subresource excludes its resource', rule('get', 'pods/log'), 'get pods/log a', 'get pods a'],
  ['subresources match exactly', rule('get', 'pods/log'), 'get pods/log a', 'get pods/exec a'],
  ['* includes subresources', rule('get', '*'), 'get pods/log a', 'get jobs.batch a'],
  [
    '*/scale matches only that subresource',
    rule('get', '*/scale'),
    'get things/scale a',
    'get things/status a',
  ],
  ['*/scale is not a resource', rule('get', '*/scale'), 'get things/scale a', 'get scale a'],
  ['pods/* is not a wildcard', rule('get', 'pods,pods/*'), 'get pods a', 'get pods/log a'],
  [
    'resourceNames limits a rule to those names',
    rule('get', 'pods', '', ['a', 'b']),
    'get pods b',
    'get pods bb',
  ],
  [
    'resourceNames excludes requests without a name',
    rule('list', 'pods', '', ['a']),
    'list pods a',
    'list pods',
  ],
  [
    'resourceNames applies to subresources',
    rule('get', 'pods/log', '', ['a']),
    'get pods/log a',
    'get pods/log b',
  ],
  ['resourceNames has no wildcard', rule('get', 'pods', '', ['*']), 'get pods *', 'get pods a'],
  ['empty resourceNames allows any name', rule('get', 'pods', '', []), 'get pods a', 'get nodes a'],
  ['nonResourceURLs match exactly', urls('/healthz'), 'get /healthz', 'get /healthz/etcd'],
  ['nonResourceURLs check the verb', urls('/healthz'), 'get /healthz', 'post /healthz'],
  ['a trailing * matches a URL prefix', urls('/healthz/*'), 'get /healthz/etcd', 'get /healthz'],
  ['nonResourceURLs grant no resources', urls('*'), 'get /metrics', 'get pods a'],
  ['resources grant no URLs', everything, 'get pods a', 'get /metrics'],
])('in an RBAC rule, %s', (_rule, granted, allowed, denied) => {
  expect(may(grant('', [granted]), allowed)).toBe(true);
  expect(may(grant('', [granted]), denied)).toBe(false);
});

describe('RBAC bindings', () => {
  const clusterRole = role('', [everything, urls('*')]);
  const local = [clusterRole, binding('shop', clusterRole)];
  const foreign = role('other', [getPods]);

  test.each<[string, TestObject[], string, boolean]>([
    ['a Role applies in its namespace', grant('shop', [getPods]), 'get pods shop/a', true],
    ['a Role applies nowhere else', grant('shop', [getPods]), 'get pods shop2/a', false],
    ['a RoleBinding can use a ClusterRole', local, 'get pods shop/a', true],
    ['a RoleBinding confines a ClusterRole', local, 'get pods other/a', false],
    ['a RoleBinding grants nothing across namespaces', local, 'list pods', false],
    ['a RoleBinding grants no URLs', local, 'get /metrics', false],
    [
      'a ClusterRoleBinding applies in every namespace',
      grant('', [getPods]),
      'get pods other/a',
      true,
    ],
    [
      "a RoleBinding can't use another namespace's Role",
      [foreign, binding('shop', foreign)],
      'get pods shop/a',
      false,
    ],
    ['an unbound role grants nothing', [clusterRole], 'get pods shop/a', false],
    [
      "a missing role doesn't block other bindings",
      [binding('', role('', [], 'gone')), ...local],
      'get pods shop/a',
      true,
    ],
    ['any one rule is enough', grant('', [getPods, rule('list', 'nodes')]), 'list nodes', true],
    [
      "separate rules don't combine",
      grant('', [getPods, rule('list', 'nodes')]),
      'list pods',
      false,
    ],
  ])('decide access so that %s', (_rule, objects, request, isAllowed) => {
    expect(may(objects, request)).toBe(isAllowed);
  });

  const account = (namespace: string): User => ({
    name: `system:serviceaccount:${namespace}:bot`,
    groups: [],
  });
  const bot = { kind: 'ServiceAccount', name: 'bot' };

  test.each<[object, User, boolean]>([
    [toAlice, alice, true],
    [{ kind: 'User', name: 'Alice' }, alice, false],
    [{ kind: 'User', name: 'developers' }, alice, false],
    [{ kind: 'Group', name: 'developers' }, alice, true],
    [{ kind: 'Group', name: 'alice' }, alice, false],
    [{ ...bot, namespace: 'ci' }, account('ci'), true],
    [{ ...bot, namespace: 'ci' }, account('shop'), false],
    [bot, account('shop'), true],
    [bot, { name: 'bot', groups: [] }, false],
    [toAlice, { name: 'root', groups: ['system:masters'] }, true],
  ])('with the subject %j apply to the user %j: %s', (subject, user, isAllowed) => {
    const objects = [clusterRole, binding('shop', clusterRole, subject)];
    expect(may(objects, 'get pods shop/a', user)).toBe(isAllowed);
  });
});

describe('RBAC escalation prevention', () => {
  const named = rule('get', 'pods', '', ['a']);

  test.each<[string, held: PolicyRule[], wanted: PolicyRule, missing: PolicyRule[]]>([
    ['an extra verb', [getPods], rule('get,list', 'pods'), [rule('list', 'pods')]],
    ['an extra resource', [getPods], rule('get', 'pods,nodes'), [rule('get', 'nodes')]],
    ['another group', [getPods], rule('get', 'pods', 'apps'), [rule('get', 'pods', 'apps')]],
    ['a wildcard', [getPods], rule('*', 'pods'), [rule('*', 'pods')]],
    ['permissions from two rules', [getPods, rule('list', 'pods')], rule('get,list', 'pods'), []],
    ['fewer resourceNames', [getPods], named, []],
    ['dropping resourceNames', [named], getPods, [getPods]],
    [
      'more resourceNames',
      [named],
      rule('get', 'pods', '', ['a', 'b']),
      [rule('get', 'pods', '', ['b'])],
    ],
    ['URLs', [urls('/logs/*')], urls('/logs/a', '/metrics'), [urls('/metrics')]],
  ])('finds the permissions that a user lacks, given %s', (_rule, held, wanted, missing) => {
    expect(findMissing(held, [wanted])).toEqual(missing);
  });

  function isAdmitted(held: TestObject[], object: TestObject, old?: TestObject): boolean {
    const admissionContext = {
      authorizer: authorizerFor(['RBAC'], held),
      *find() {
        return reader;
      },
    };
    const kind = kinds.find((one) => one.kind === object.kind);
    const request = { ...object.metadata, kind, object, old, admissionContext, user: alice };
    const admission = { ...request, operation: old ? 'update' : 'create' } as unknown as Admission;
    return escalation.admit(admission).next().value === undefined;
  }

  const reader = role('shop', [getPods], 'reader');
  const bound = binding('shop', reader);
  const special = (verb: string, names?: string[]): TestObject[] =>
    grant('shop', [rule(verb, 'roles', RBAC_GROUP, names)]);
  const aggregated = { ...role('', [], 'all'), aggregationRule: { clusterRoleSelectors: [{}] } };

  test.each<[string, TestObject[], TestObject, boolean]>([
    ['a role with held permissions', grant('shop', [getPods]), reader, true],
    ['a role with permissions held elsewhere', grant('other', [getPods]), reader, false],
    [
      'a ClusterRole with permissions held in a namespace',
      grant('shop', [getPods]),
      role('', [getPods]),
      false,
    ],
    ['a role, with escalate', special('escalate'), reader, true],
    ['a role, with bind', special('bind'), reader, false],
    ['a binding to held permissions', grant('shop', [getPods]), bound, true],
    ['a binding, with escalate', special('escalate'), bound, false],
    ['a binding, with bind on that role', special('bind', ['reader']), bound, true],
    ['a binding, with bind on another role', special('bind', ['other']), bound, false],
    ['an aggregationRule, with some permissions', grant('', [getPods]), aggregated, false],
    [
      'an aggregationRule, with every permission',
      grant('', [everything, { ...urls('*'), verbs: ['*'] }]),
      aggregated,
      true,
    ],
  ])('decides whether a user may create %s', (_rule, held, object, isAllowed) => {
    expect(isAdmitted(held, object)).toBe(isAllowed);
  });

  test.each<[string, TestObject, TestObject, boolean]>([
    ["a role's rules", reader, role('shop', [], 'reader'), false],
    ["a binding's subjects", bound, { ...bound, subjects: [] }, false],
    [
      "a role's labels",
      reader,
      { ...reader, metadata: { ...reader.metadata, labels: { a: 'b' } } },
      false,
    ],
    [
      "a role's finalizers",
      reader,
      { ...reader, metadata: { ...reader.metadata, finalizers: ['a/b'] } },
      true,
    ],
  ])(
    'decides whether a user without the permissions may change %s',
    (_rule, object, old, isAllowed) => {
      expect(isAdmitted([], object, old)).toBe(isAllowed);
    },
  );
});

describe('RBAC aggregation', () => {
  const [pods, nodes, own] = [getPods, rule('get', 'nodes'), rule('get', 'secrets')];
  const labelled = (name: string, labels: object, rules: PolicyRule[]): ClusterRole =>
    ({ metadata: { name, labels }, rules }) as ClusterRole;
  const self = labelled('self', { team: 'a' }, [own]);
  const roles = [
    labelled('a', { team: 'a' }, [pods]),
    labelled('b', { team: 'b', ops: 'yes' }, [nodes, pods]),
    self,
  ];

  test.each<[string, object[], PolicyRule[]]>([
    [
      'matchLabels selects other roles, never the role itself',
      [{ matchLabels: { team: 'a' } }],
      [pods],
    ],
    ['every label must match', [{ matchLabels: { team: 'a', ops: 'yes' } }], []],
    [
      'matchExpressions selects roles',
      [{ matchExpressions: [{ key: 'ops', operator: 'DoesNotExist' }] }],
      [pods],
    ],
    [
      'selectors add up without duplicates',
      [{ matchLabels: { team: 'a' } }, { matchLabels: { team: 'b' } }],
      [pods, nodes],
    ],
  ])('follows the rule that %s', (_rule, clusterRoleSelectors, rules) => {
    expect(aggregateRules({ ...self, aggregationRule: { clusterRoleSelectors } }, roles)).toEqual(
      rules,
    );
  });
});
