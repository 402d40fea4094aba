/* Validates an author's facts at run time. A misspelled one could otherwise hold forever. */
import type { MachineRole } from '../../topology/spec.ts';
import type { ComponentState } from '../state/state-shape.ts';
import type { Fact } from './facts.ts';
import type { SubjectKind, Subjects } from './subjects.ts';

/** `host` marks a field that holds a host's name. The compiler reports any field that's missing. */
type Fields<Kind extends SubjectKind> = Readonly<Record<keyof Subjects[Kind], 'host' | 'other'>>;

const other = <Name extends string>(...names: Name[]): Record<Name, 'other'> =>
  Object.fromEntries(names.map((name) => [name, 'other'])) as Record<Name, 'other'>;

const FIELDS: { readonly [Kind in SubjectKind]: Fields<Kind> } = {
  host: { name: 'host', ...other('role', 'isOn') },
  component: {
    host: 'host',
    ...other('name', 'status', 'role', 'problem', 'version', 'isWorking', 'isOn'),
    ...other('localApiServer', 'leaseExpiryUs', 'isLeaseUnread'),
  },
  node: {
    name: 'host',
    ...other('role', 'isOn', 'isReady', 'isOutOfService', 'isCordoned', 'hasLostPodNetwork'),
  },
  backend: { host: 'host', ...other('isOn', 'isUp', 'isUsed') },
  pod: {
    node: 'host',
    ...other('name', 'namespace', 'app', 'status', 'isReady', 'isRunning', 'isScheduled'),
    ...other('isOnDeadNode', 'isTerminating', 'isServing', 'isEvicted', 'hasCrashed', 'isRejected'),
  },
  workload: other('kind', 'name', 'ready', 'isFullyReady', 'lacksPods', 'hasSlackInBudget'),
  customStatus: other('name', 'line'),
  service: other('name', 'hasReadyEndpoint'),
  claim: other('name', 'status', 'hasNode'),
  rule: { node: 'host', podNode: 'host', ...other('service', 'isLive') },
  etcd: other('members', 'available', 'needed', 'hasQuorum'),
  faultyLink: { from: 'host', to: 'host', state: 'other' },
  closedPort: { host: 'host', port: 'other' },
  kubeconfig: other('isAtFault'),
  apiRequest: other('request', 'status', 'isHeldByFinalizer'),
  appRequest: other('result', 'isRecent'),
  action: {
    ...other('atUs', 'request', 'status', 'kind', 'namespace', 'name', 'subresource'),
    ...other('finalizers', 'excluded', 'grant', 'drain', 'connections'),
  },
  changedRule: other('name'),
  event: { host: 'host', ...other('kind', 'seconds', 'delaySeconds') },
  write: other('writer', 'field', 'value', 'version', 'result', 'isLost'),
  copy: { host: 'host', ...other('role', 'fields', 'version', 'isAlone') },
};

/** A record makes the compiler report any value that's missing. */
const valuesOf = <Value extends string>(all: Record<Value, 'other'>): string[] => Object.keys(all);

const HOST_ROLES = valuesOf<MachineRole>(
  other('workstation', 'control-plane', 'worker', 'etcd', 'balancer'),
);
const STATUSES = valuesOf<ComponentState['status']>(
  other('running', 'starting', 'crashing', 'stopped', 'frozen', 'off', 'absent'),
);

/** The fields that have a fixed set of values, as `SUBJECT.FIELD`. */
const CHOICES: Readonly<Record<string, readonly string[]>> = {
  'host.role': HOST_ROLES,
  'node.role': HOST_ROLES,
  'component.status': STATUSES,
  'component.localApiServer': STATUSES,
  'component.name': valuesOf<ComponentState['name']>({
    ...other('etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'),
    ...other('kubelet', 'containerd', 'kube-proxy', 'haproxy', 'keepalived'),
  }),
  'component.role': valuesOf<NonNullable<ComponentState['role']>>(
    other('leader', 'follower', 'learner', 'standby'),
  ),
  'component.problem': valuesOf<NonNullable<ComponentState['problem']>>({
    ...other('shutting down', 'stopping', 'no image', 'config error', 'cert expired'),
    ...other('no leader', 'NOSPACE', 'other cluster', 'removed', 'wiped'),
    ...other('not ready', 'no backends', 'no runtime', 'no CNI config', 'no CNI yet'),
  }),
};

/** The other subjects are read from Kubernetes. */
const IN_ETCD_LABS: readonly SubjectKind[] = ['host', 'etcd', 'faultyLink', 'closedPort'];

const TARGETS: readonly string[] = ['api', 'app', 'dns'];
const VERDICTS: readonly string[] = ['works', 'fails', 'unsettled'];

/** Returns the first mistake as a sentence without its full stop. */
export function checkFacts(facts: readonly Fact[], hosts: readonly string[]): string | undefined {
  if (!Array.isArray(facts)) return '`asserts` must be a list of facts';
  return facts.map((fact: Fact) => checkFact(fact, hosts)).find(Boolean);
}

/** For valid facts in a lab that has only etcd. */
export function checkEtcdFacts(facts: readonly Fact[]): string | undefined {
  const all = facts.flatMap(function flatten(fact): Fact[] {
    return fact.kind === 'any' ? fact.facts.flatMap(flatten) : [fact];
  });
  const subjects = all.flatMap((fact) => (fact.kind === 'count' ? fact.subject : []));
  const absent = subjects.find((subject) => !IN_ETCD_LABS.includes(subject));
  if (absent === undefined) return undefined;
  return `a lab without Kubernetes has no subject '${absent}'. Use one of: ${IN_ETCD_LABS.join(', ')}`;
}

function checkFact(fact: Fact, hosts: readonly string[]): string | undefined {
  switch (fact?.kind) {
    case 'quorum':
    case 'power-for-quorum':
    case 'late-deletion':
      return undefined;
    case 'any':
      return checkFacts(fact.facts, hosts);
    case 'requests': {
      if (!TARGETS.includes(fact.target)) return `requests(…) go to one of: ${TARGETS.join(', ')}`;
      const isValid =
        fact.verdicts.length > 0 && fact.verdicts.every((one) => VERDICTS.includes(one));
      return isValid ? undefined : `requests(…) needs at least one of: ${VERDICTS.join(', ')}`;
    }
    case 'count':
      return checkCount(fact.subject, fact.where, hosts);
    default:
      return '`asserts` must be a list of facts, such as some(…)';
  }
}

function checkCount(
  subject: SubjectKind,
  where: object,
  hosts: readonly string[],
): string | undefined {
  if (!Object.hasOwn(FIELDS, subject)) {
    return `there's no subject '${subject}'. Use one of: ${Object.keys(FIELDS).join(', ')}`;
  }

  const fields: Readonly<Record<string, string>> = FIELDS[subject];
  for (const [field, wanted] of Object.entries(where)) {
    if (!Object.hasOwn(fields, field)) {
      return `the subject '${subject}' has no \`${field}\`. It has ${Object.keys(fields).join(', ')}`;
    }
    const isFlag = /^(?:is|has|lacks)[A-Z]/.test(field);
    if (isFlag && [wanted].flat().some((value) => typeof value === 'string')) {
      return `\`${field}\` must be true or false, without quotes`;
    }
    const choices = fields[field] === 'host' ? hosts : CHOICES[`${subject}.${field}`];
    const unknown = [wanted].flat().find((one) => one !== undefined && !choices?.includes(one));
    if (choices === undefined || unknown === undefined) continue;
    return choices === hosts
      ? `there's no host '${unknown}'. The hosts are ${hosts.join(', ')}`
      : `a ${subject}'s \`${field}\` can't be '${unknown}'. Use one of: ${choices.join(', ')}`;
  }
  return undefined;
}
