import type { ClusterEvent } from '../../../labs/host/protocol/history.ts';
import { formatSeconds } from '../../ui/format-clock.ts';
import { canMention } from './can-mention.ts';
import type { Sentence } from './model/sentence.ts';
import type { LabSession } from '../session/lab-session.ts';
import { WHOLE_CLUSTER, type WhyTopic } from '../session/why-state.ts';

/**
 * The mark that's looked back at, or else the newest of the selection, a failed command and the
 * sentence beside the button.
 */
export function chooseTopic(session: LabSession, sentence?: Sentence): WhyTopic {
  const { history, why } = session;
  const told = sentence?.topic;
  const atUs = history.lookBackUs.value;
  if (atUs !== undefined) {
    const query = { ...WHOLE_CLUSTER.query, atUs };
    const time = formatSeconds(atUs);
    const event = findTurningPoint(session, atUs);
    if (event)
      return { name: `“${event.label}” at ${time}`, query: { ...query, event: event.subject } };
    if (told) return { name: `${told.name} at ${time}`, query: { ...told.query, atUs } };
    return { name: `the cluster at ${time}`, query };
  }
  const selection = why.selection.value;
  const client = why.failedClient.value;
  // News about what's selected leaves it the subject.
  const isSelected = selection && sentence?.place?.host === hostOf(selection.query);
  const topics = {
    selection,
    command: client ? { name: `why ${client} failed`, query: { subject: 'command' } } : undefined,
    sentence: told ?? (isSelected ? selection : WHOLE_CLUSTER),
  };
  return why.newest.value.map((candidate) => topics[candidate]).find(Boolean)!;
}

/** A question names a host as `HOST` or `HOST/COMPONENT`. */
function hostOf({ subject }: WhyTopic['query']): string {
  return subject.split('/')[0]!;
}

/** An entry lists its most important event first. */
function findTurningPoint(session: LabSession, atUs: number): ClusterEvent | undefined {
  const entry = session.history.entries.value.find((one) => one.atUs === atUs);
  return entry?.events.find(({ label, text }) => label && canMention(session, text));
}
