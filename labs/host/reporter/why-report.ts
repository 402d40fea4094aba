import { observeCluster, type StateReader } from '../../observers/state/index.ts';
import { explain, isFailure, refuse } from '../../observers/why/index.ts';
import type { WhyAnswer, WhyQuery } from '../protocol/protocol.ts';
import { parseWhyQuery } from '../protocol/why-text.ts';
import type { Session } from '../session.ts';

/** For labs with only etcd, which have no state of their own to report. */
const readers = new WeakMap<Session, StateReader>();

export function answerWhy(
  session: Session,
  read: StateReader | undefined,
  query: WhyQuery,
): WhyAnswer {
  if (session.incident && !session.incident.score && !session.incident.isSolutionShown) {
    return refuse(query, 'Finding the cause is the incident. Ask again once you’ve resolved it.');
  }
  if (!read && !readers.has(session)) readers.set(session, observeCluster(session.cluster));
  return tryToExplain(session, read ?? readers.get(session)!, query);
}

/** The outage as it is now, for an incident's debrief. */
export function explainIncident(session: Session, read: StateReader): WhyAnswer | undefined {
  return (session.lesson.incident?.symptom ?? [])
    .map((subject) => tryToExplain(session, read, parseWhyQuery([subject])))
    .find(isFailure);
}

/** A reader can write anything to etcd, and a rule that trips over it mustn't end the lab. */
function tryToExplain(
  { cluster, incident }: Session,
  read: StateReader,
  query: WhyQuery,
): WhyAnswer {
  try {
    return explain(cluster, read, query, incident !== undefined);
  } catch (error) {
    return refuse(query, `The explanation failed, which is a bug in the lab: ${String(error)}`);
  }
}
