/* What *Why?* asks when it's beside a sentence about a change. */
import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import type { EventFact, Named } from '../../../../labs/observers/account/event-shape.ts';
import { qualifiedName } from '../../../../labs/observers/account/event-wording.ts';
import type { Sentence } from './sentence.ts';

/** The workloads that *Why?* has rules for. */
const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob'];

export function topicOfObject(kind: string, { name, namespace }: Named): Sentence['topic'] {
  return {
    name: `${kind} ${qualifiedName({ name, namespace })}`,
    query: { subject: `${kind}/${name}`, namespace },
  };
}

/** A host or a component that comes back is news about the whole cluster, so it has none. */
export function topicOfEvent({ cluster }: Scene, fact: EventFact): Sentence['topic'] {
  if (fact.kind === 'pod') return topicOfObject('pod', fact);
  if (fact.kind === 'service') return topicOfObject('Service', fact);
  if ('type' in fact && WORKLOADS.includes(fact.type)) return topicOfObject(fact.type, fact);
  if (fact.kind !== 'cordon' || !cluster?.nodes.some(({ name }) => name === fact.host))
    return undefined;
  return { name: fact.host, query: { subject: `node/${fact.host}` } };
}
