import type { IncidentSummary } from '../../../labs/host/protocol/incident.ts';
import { chooseCommands } from '../useful-commands.ts';

export default function UsefulCommands({ incident }: { incident: IncidentSummary }) {
  return (
    <details class="q-useful-commands">
      <summary>New to this? Useful commands</summary>
      <dl class="not-content">
        {chooseCommands(incident).map(([command, purpose]) => (
          <div key={command}>
            <dt>
              <code>{command}</code>
            </dt>
            <dd>{purpose}</dd>
          </div>
        ))}
      </dl>
      <p>
        <em>Check my fix</em> tests the cluster, then restarts what you repaired to see whether the
        fix lasts. You can check as often as you like.
      </p>
    </details>
  );
}
