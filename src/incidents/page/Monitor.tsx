import type { IncidentStatus } from '../../../labs/host/protocol/incident.ts';
import SpokenLevel from '../../ui/strips/SpokenLevel.tsx';
import Strips from '../../ui/strips/Strips.tsx';
import { formatErrors, monitorStrips } from '../monitor-strips.ts';

const SHOWN_US = 60_000_000;

/** The last minute's requests. Marks or a handle would give the cause away. */
export default function Monitor({ status }: { status: IncidentStatus | undefined }) {
  const strips = monitorStrips(status);
  const untilUs = Math.max(...strips.map(({ samples }) => samples.at(-1)?.atUs ?? 0));
  return (
    <div class="q-monitor">
      <div aria-hidden="true">
        <Strips strips={strips} marks={[]} period={{ fromUs: untilUs - SHOWN_US, untilUs }} />
      </div>
      {strips.map((strip) => (
        <p key={strip.name} title={formatErrors(strip.samples)}>
          <SpokenLevel strip={strip} />
          {formatErrors(strip.samples)}
        </p>
      ))}
    </div>
  );
}
