/*
 * Blame is an experiment. The lab is deterministic, so it can be replayed without a change, to see
 * whether the subject then works. This file decides what to ask, `search.ts` picks the replays,
 * and `verdict.ts` words the result. The host runs them (labs/host/experiment/).
 *
 * Left out: a single failed request, which a replay could win by luck, and a mark in the history.
 */
import type { Pod } from '../../../cluster/api/index.ts';
import { blameDeletion, keyOf, keyOfObject, sourceOf } from '../blame/objects.ts';
import { explain, isFailure } from '../index.ts';
import { worldOf, type Run } from '../past/timeline.ts';
import { currentNamespace } from '../rules/kubeconfigs.ts';
import { inquire, type Inquiry } from '../subjects.ts';
import type { WhyAnswer, WhyCause, WhyQuery } from '../why-shape.ts';
import type { World } from '../world.ts';
import type { Plan, Suspect } from './experiment-shape.ts';
import { listSuspects, type Inputs } from './suspects.ts';

/** Besides those that the rules propose. A replay asks about the subject before each. */
const SUSPECTS_MAX = 30;

/** Those of a separate problem aren't about the subject, so its replays say nothing about them. */
export const causesIn = ({ links }: WhyAnswer): WhyCause[] =>
  links.flatMap(({ causes = [], isSeparate }) => (isSeparate ? [] : causes));

/** Whether an answer describes a normal wait, with nothing to blame. */
export const isOnlyWaiting = (answer: WhyAnswer): boolean =>
  answer.isExpected === true && causesIn(answer).length === 0;

/** Returns nothing if a replay could add nothing to the answer. */
export function planExperiment(lab: Run, answer: WhyAnswer, inputs: Inputs): Plan | undefined {
  const { query } = answer;
  if (!isFailure(answer) || isOnlyWaiting(answer) || query.event !== undefined) return undefined;
  const world = worldOf(lab);
  const endUs = Math.min(query.atUs ?? Infinity, world.kernel.nowUs);
  const subject = chooseSubject(lab, world, answer, endUs < world.kernel.nowUs);
  if (!subject) return undefined;

  const inquiry = inquire(world, subject);
  const { goneKey, object }: Partial<Inquiry> = typeof inquiry === 'string' ? {} : inquiry;
  // Who deleted an object is on record.
  if (goneKey) return undefined;
  const places = answer.links
    .flatMap(({ otherPlaces = [], place = '' }) => [place, ...otherPlaces])
    .concat(subject.subject, object ? `${object.kind}/${object.metadata.name}` : [])
    .flatMap((place) => [place, ...place.split('/').filter((name) => world.host(name))])
    .filter((place) => place !== '')
    .map((place) => place.toLowerCase());
  const key = object && keyOfObject(object);
  const focus = { endUs, key, places: new Set(places), causes: causesIn(answer) };
  const deletion = object?.metadata.deletionTimestamp
    ? blameDeletion(world, key!)?.origin
    : undefined;
  // Nothing would be stuck without its deletion, but that's what the reader wants.
  const isWanted = ({ blamedAs, changes }: Suspect): boolean =>
    deletion !== undefined && changes.includes(deletion.number) && blamedAs.length === 0;
  const suspects = listSuspects(world, inputs, focus)
    .filter((suspect) => !isWanted(suspect))
    .filter(({ blamedAs }, at, all) => at >= all.length - SUSPECTS_MAX || blamedAs.length > 0);
  const proposed = suspects.flatMap(({ blamedAs }, at) => (blamedAs.length > 0 ? at : []));
  if (suspects.length === 0) return undefined;
  const plan = { answer, subject, endUs, suspects, proposed };
  const { input } = deletion ?? {};
  return input === undefined ? plan : { ...plan, deletion: { key: key!, input } };
}

/** What has to work in a replay. It must be a state, and have the same name in every run. */
function chooseSubject(
  lab: Run,
  world: World,
  answer: WhyAnswer,
  isPast: boolean,
): WhyQuery | undefined {
  const { namespace = currentNamespace(world), subject } = answer.query;
  if (/^marks?(\/|$)/.test(subject)) return undefined;
  const isBroad = subject === 'cluster' || subject === 'command';
  const asked = isBroad ? undefined : withStableName(world, { subject, namespace });
  if (asked?.subject === subject) return asked;
  // The others have to be tried, and only the present is at hand.
  if (isPast) return undefined;

  const blamed = causesIn(answer).map(({ text }) => text);
  const isSameFailure = (query: WhyQuery | undefined): boolean => {
    const own = query && explain(lab.cluster, lab.read, query, lab.isIncident);
    if (!own || !isFailure(own) || isOnlyWaiting(own)) return false;
    const texts = causesIn(own).map(({ text }) => text);
    if (blamed.length === 0) return texts.length === 0 && answer.asOfUs === undefined;
    return blamed.every((text) => texts.includes(text));
  };
  if (!isBroad) return isSameFailure(asked) ? asked : undefined;
  return listParts(world, answer).find(isSameFailure);
}

/** What a broad question may come down to, narrowest first. */
function listParts(world: World, { links, query }: WhyAnswer): (WhyQuery | undefined)[] {
  const namespace = currentNamespace(world);
  if (query.subject === 'command') {
    const programs = [...world.changes.clients.values()].map(({ program }) => program);
    if (programs.includes('etcdctl')) return [{ subject: 'etcd' }];
    return programs.includes('kubectl') ? [{ subject: 'kubectl' }] : [];
  }
  const place = links[0]?.place;
  const first = place ? withStableName(world, { subject: place, namespace }) : undefined;
  return [{ subject: 'api' }, first, { subject: 'cluster' }];
}

/** A replay's pod may not be the same one, so its owner stands for it. */
function withStableName(world: World, query: WhyQuery): WhyQuery | undefined {
  const [kind = '', name] = query.subject.split('/');
  if (!/^(po|pods?)$/i.test(kind)) return query;
  const pod = world.object<Pod>(keyOf('Pod', query.namespace, name));
  if (!pod) return undefined;
  const owner = sourceOf(world, pod);
  return owner === pod ? query : { ...query, subject: `${owner.kind}/${owner.metadata.name}` };
}
