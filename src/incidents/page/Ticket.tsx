import type { IncidentSummary } from '../../../labs/host/protocol/incident.ts';
import { DIFFICULTY_LABELS } from '../../curriculum/incidents/cluster-text.ts';
import Paragraphs from './Paragraphs.tsx';

export default function Ticket({ incident }: { incident: IncidentSummary }) {
  const { causeCount, difficulty, ticket } = incident;
  return (
    <div class="q-ticket">
      <p class="q-ticket-head">
        <strong>Ticket</strong>
        <span>
          {DIFFICULTY_LABELS[difficulty]}
          {causeCount > 1 && ` · ${causeCount} possible causes`}
        </span>
      </p>
      <Paragraphs text={ticket} />
    </div>
  );
}
