/* Why something in the history happened. The subjects are those of `history/events/`. */
import type { BalancerView } from '../../../cluster/balancer/index.ts';
import type { HostTask } from '../../../cluster/kernel/index.ts';
import { quorumOf } from '../../account/quorum.ts';
import type { ClusterEvent } from '../../history/history-shape.ts';
import type { HistoryLog } from '../../history/index.ts';
import type { Scene } from '../../scene-shape.ts';
import { composeAnswer } from '../answer.ts';
import { keyOf } from '../blame/objects.ts';
import { formatTime, present, type Finding, type Findings } from '../finding.ts';
import { explain } from '../index.ts';
import { whyBackendFails } from '../rules/load-balancers.ts';
import { findNode, whyNodeNotReady } from '../rules/nodes.ts';
import { whyEtcdFails, whyMemberFails } from '../rules/quorum.ts';
import type { WhyAnswer, WhyQuery } from '../why-shape.ts';
import { causesOf } from '../working/inquiries.ts';
import type { World } from '../world.ts';
import { whyGone } from './deletions.ts';
import { holdersOf, whyHandedOver, type Elected } from './handovers.ts';
import { blameRepairs } from './repairs.ts';
import { asOf, OutOfReach, worldAt, worldOf, type Rerun, type Timeline } from './timeline.ts';

/** A timeout can run out just after the fault behind it was repaired. */
const LOOK_BACK_US = [5_000_000, 2_000_000, 0];

interface Occurrence extends ClusterEvent {
  readonly atUs: number;
  readonly history: HistoryLog;
  readonly live: World;
  readonly rerun: Rerun;
}

type Account = readonly [question: string, finding: Finding | undefined];

/** Something that fails and recovers. */
interface Condition {
  readonly questions: readonly [failed: string, recovered: string];
  /** Replaces the event's own text, if that would repeat its cause. */
  readonly text?: string;
  readonly isFailing: (scene: Scene) => boolean;
  readonly why: (world: World) => Findings;
}

export function* explainEvent(lab: Timeline, atUs: number, subject: string): HostTask<WhyAnswer> {
  const { history } = lab;
  const entry = history?.entries.find((one) => one.atUs === atUs);
  const events = entry?.events.filter((one) => one.subject === subject) ?? [];
  const event = events.findLast(({ label }) => label) ?? events.at(-1);
  if (!history || !event) throw new OutOfReach('The history has no such event at that time.');
  const [live, query] = [worldOf(lab), queryOf(subject, history.sceneAt(atUs))];
  const rerun = yield* lab.rerun(atUs);
  const [question, finding] = (yield* account({ ...event, atUs, history, live, rerun })) ?? [];
  const world = yield* worldAt(rerun, atUs);
  if (!question)
    return { ...explain(rerun.cluster, rerun.read, query, lab.isIncident), asOfUs: atUs };
  const first = finding ?? { text: event.text, otherwise: 'The history shows no fault behind it.' };
  // A recovery or an eviction mustn't be summed up as the failure that came before it.
  const inquiry = { question, findings: [first], healthy: '', summary: first.mechanism };
  return { ...composeAnswer(world, query, inquiry), asOfUs: atUs };
}

/** What an event is about. One without a rule of its own gets the state of that at the time. */
function queryOf(subject: string, scene: Scene): WhyQuery {
  const [component, host] = subject.split(' on ');
  if (host) return { subject: `${host}/${component}` };
  const [holder] = subject === 'virtual-ip' ? holdersOf(scene, 'keepalived') : [];
  if (holder) return { subject: `${holder}/keepalived` };
  const [kind, scope = '', name] = subject.replace(/^(ready|outcome)\//, '').split('/');
  if (scene.machines.some((one) => one.name === scope)) return { subject: scope };
  return name ? { subject: `${kind}/${name}`, namespace: scope } : { subject: 'cluster' };
}

function* account(event: Occurrence): HostTask<Account | undefined> {
  const { atUs, history, label, rerun, subject } = event;
  const [kind, name = '', podName] = subject.split('/');
  const scene = history.sceneAt(atUs);
  if (kind === 'leader') {
    const question = `Why did the ${name} leader change?`;
    return [question, yield* whyHandedOver(rerun, history, name as Elected, atUs)];
  }
  if (kind === 'virtual-ip' && holdersOf(scene, 'keepalived').length < 2) {
    const question = 'Why did the virtual IP move?';
    return [question, yield* whyHandedOver(rerun, history, 'keepalived', atUs)];
  }
  if (kind === 'pod') {
    const pod = scene.cluster?.pods.find((one) => one.namespace === name && one.name === podName);
    if (!pod?.isEvicted && event.pod?.change !== 'deleted') return undefined;
    const question = `Why was ${podName} ${pod?.isEvicted ? 'evicted' : 'deleted'}?`;
    return [question, yield* whyPodWent(event, keyOf('Pod', name, podName))];
  }
  if (!label) return undefined;
  if (kind === 'ready') return ['Why were the pods replaced?', yield* whyReplaced(event)];
  const condition = conditionOf(kind, name);
  return condition && (yield* accountFor(event, condition));
}

function* whyPodWent(event: Occurrence, key: string): HostTask<Finding | undefined> {
  const deletions = event.live.changes.read('deletion').get(key);
  const { atUs } = deletions?.findLast((one) => one.atUs <= event.atUs + 1) ?? event;
  return whyGone(yield* worldAt(event.rerun, atUs), key);
}

function* whyReplaced(event: Occurrence): HostTask<Finding | undefined> {
  const { history, subject } = event;
  const [, kind, namespace, name] = subject.split('/');
  const pod = history.entries
    .filter(({ atUs }) => atUs <= event.atUs)
    .flatMap(({ atUs }) => history.sceneAt(atUs).cluster?.pods.filter((one) => one.isEvicted) ?? [])
    .findLast((one) => one.namespace === namespace && one.owner?.name === name);
  const text = `An eviction left the ${kind} ${name} short of pods, so it got new ones.`;
  return {
    text,
    mechanism: text,
    topic: 'controllers',
    because: [pod && (yield* whyPodWent(event, keyOf('Pod', namespace, pod.name)))],
  };
}

function conditionOf(kind: string | undefined, name: string): Condition | undefined {
  switch (kind) {
    case 'node':
      return {
        questions: [`Why did ${name} become NotReady?`, `Why did ${name} become Ready?`],
        isFailing: ({ cluster }) =>
          !!cluster?.nodes.some((one) => one.name === name && !one.isReady),
        why: (world) => present([findNode(world, name)]).map((one) => whyNodeNotReady(world, one)),
      };
    case 'quorum':
      return {
        questions: ['Why did etcd lose quorum?', 'Why did etcd regain quorum?'],
        isFailing: (scene) => !quorumOf(scene).hasQuorum,
        why: whyQuorumLost,
      };
    case 'backend':
      return {
        questions: [`Why was ${name} marked down?`, ''],
        text: `HAProxy marked ${name} down after its health checks failed.`,
        // Only the way down is marked.
        isFailing: () => true,
        why: (world) =>
          world.hostsOf('haproxy').flatMap((host) => {
            const servers = world.view<BalancerView>(host, 'haproxy')?.servers;
            const server = servers?.find((one) => one.name === name);
            return server ? whyBackendFails(world, host, server) : [];
          }),
      };
    default:
      return undefined;
  }
}

function whyQuorumLost(world: World): Findings {
  const hosts = world.hostsOf('etcd');
  const running = hosts.filter((host) => world.component(host, 'etcd')?.status === 'running');
  // A survivor knows which hosts are still members.
  return running.length > 0
    ? running.map((host) => whyMemberFails(world, host))
    : hosts.map((host) => whyEtcdFails(world, host));
}

function* accountFor(event: Occurrence, condition: Condition): HostTask<Account> {
  const { atUs, history, rerun, subject, text } = event;
  const { isFailing, questions, why } = condition;
  if (isFailing(history.sceneAt(atUs))) {
    const because = yield* findLastCause(
      rerun,
      why,
      LOOK_BACK_US.map((us) => atUs - us),
    );
    const told = condition.text ?? text;
    // The rules for a node and for a lone survivor already say what the event does.
    const isTold = subject.startsWith('node/') || (subject === 'quorum' && because.length === 1);
    return [questions[0], (isTold && because[0]) || { text: told, because }];
  }
  const start = history.entries.findLast(
    (one) => one.atUs < atUs && one.events.some((other) => other.subject === subject),
  );
  if (!start) return [questions[1], undefined];
  const because = yield* findLastCause(rerun, why, [start.atUs]);
  if (causesOf(because).length === 0) return [questions[1], undefined];
  const causes = blameRepairs(yield* worldAt(rerun, atUs), because);
  const recovery = `It has recovered from the failure at ${formatTime(start.atUs)}.`;
  return [
    questions[1],
    {
      text: recovery,
      mechanism: text,
      causes,
      because: causes.length > 0 ? [] : asOf(start.atUs, because),
    },
  ];
}

function* findLastCause(
  rerun: Rerun,
  why: Condition['why'],
  timesUs: readonly number[],
): HostTask<Findings> {
  const samples: Findings[] = [];
  for (const atUs of timesUs) samples.push(why(yield* worldAt(rerun, atUs)));
  return samples.findLast((one) => causesOf(one).length > 0) ?? samples.at(-1)!;
}
