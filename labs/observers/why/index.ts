/* Answers *Why?*: follows a symptom back to what the reader did. */
import type { Cluster } from '../../topology/cluster.ts';
import type { StateReader } from '../state/index.ts';
import { composeAnswer } from './answer.ts';
import type { WhyAnswer, WhyQuery } from './why-shape.ts';
import { inquireWithHealth } from './working/index.ts';
import { World } from './world.ts';

/** @param read Must have been following the cluster since before the reader's first input. */
export function explain(
  cluster: Cluster,
  read: StateReader,
  query: WhyQuery,
  isIncident = false,
): WhyAnswer {
  const world = new World(cluster, read, isIncident);
  const inquiry = inquireWithHealth(world, read, query);
  return typeof inquiry === 'string'
    ? refuse(query, inquiry)
    : composeAnswer(world, query, inquiry);
}

/** An answer about something that works has links too. */
export const isFailure = ({ outcome }: WhyAnswer): boolean =>
  outcome === 'explained' || outcome === 'partial';

export function refuse(query: WhyQuery, summary: string): WhyAnswer {
  return { query, question: 'Why?', summary, outcome: 'refused', links: [], next: [] };
}
