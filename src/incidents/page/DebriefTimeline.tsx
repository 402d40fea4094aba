import { formatOffset } from '../../../labs/host/protocol/debrief.ts';
import type { TimelineEntry } from '../../../labs/host/protocol/incident.ts';
import CodeText from '../../ui/CodeText.tsx';

interface Props {
  timeline: readonly TimelineEntry[];
  pagedUs: number;
}

/** What happened in the cluster on the left, and the reader's commands on the right. */
export default function DebriefTimeline({ timeline, pagedUs }: Props) {
  return (
    <div class="q-events">
      <p class="q-events-head" aria-hidden="true">
        <span>In the cluster</span>
        <span>Your commands</span>
      </p>
      <ol>
        {timeline.map(({ atUs, exitCode, host, kind, text }, at) => (
          <li key={at} class={`is-${kind}`}>
            <span class="q-event-time">{formatOffset(atUs, pagedUs)}</span>
            {kind === 'command' ? (
              <p>
                <span class="q-hidden">You ran </span>
                <code>{text}</code>{' '}
                <small>
                  on {host}
                  {exitCode ? `, exit code ${exitCode}` : ''}
                </small>
              </p>
            ) : (
              <p>
                <CodeText text={text} />
              </p>
            )}
          </li>
        ))}
      </ol>
    </div>
  );
}
