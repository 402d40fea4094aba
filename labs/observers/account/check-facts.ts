/* Validates an author's facts at run time. A misspelled one could otherwise hold forever. */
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
  event: { host: 'host', ...other('kind', 'seconds') },
  write: other('writer', 'field', 'value', 'version', 'result', 'isLost'),
  copy: { host: 'host', ...other('role', 'fields', 'version', 'isAlone') },
};

const TARGETS: readonly string[] = ['api', 'app', 'dns'];
const VERDICTS: readonly string[] = ['works', 'fails', 'unsettled'];

/**
 * Returns the first mistake as a sentence without its full stop.
 *
 * @param hosts without them, any name is accepted, as for text that several clusters share
 */
export function checkFacts(facts: readonly Fact[], hosts?: readonly string[]): string | undefined {
  if (!Array.isArray(facts)) return '`asserts` must be a list of facts';
  return facts.map((fact: Fact) => checkFact(fact, hosts)).find(Boolean);
}

function checkFact(fact: Fact, hosts: readonly string[] | undefined): string | undefined {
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
  hosts: readonly string[] | undefined,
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
    if (fields[field] !== 'host' || hosts === undefined) continue;
    const unknown = [wanted].flat().find((host) => host !== undefined && !hosts.includes(host));
    if (unknown !== undefined) {
      return `there's no host '${unknown}'. The hosts are ${hosts.join(', ')}`;
    }
  }
  return undefined;
}
