import type { LeaseDiagram, ReconcileDiagram } from '../../../labs/host/protocol/protocol.ts';
import CodeText from '../../ui/CodeText.tsx';
import InlineIcon from '../InlineIcon.tsx';

interface Props {
  name: keyof typeof LABELS;
  lease: LeaseDiagram;
  takeover?: ReconcileDiagram['takeover'];
}

const LABELS = { 'kube-scheduler': 'scheduler', 'kube-controller-manager': 'controller manager' };
const TONES = { leader: 'leader', standby: 'plain', down: 'down' };

/** The instances of a component that elects a leader. */
export default function Lease({ name, lease, takeover }: Props) {
  return (
    <ul class="q-lease" aria-label="Instances">
      <li>
        <InlineIcon name={name} />
        <b>{LABELS[name]}</b>
      </li>
      {lease.map(({ detail, host, state }) => (
        <li key={host} class="q-tile" data-tone={TONES[state]}>
          <b>{host}</b> {state === 'leader' && '★ '}
          <CodeText
            text={state === 'leader' && takeover?.to === host ? formatTakeover(takeover) : detail}
          />
        </li>
      ))}
    </ul>
  );
}

function formatTakeover({ from, to, waitedUs }: NonNullable<Props['takeover']>): string {
  const wait = `${Math.round(waitedUs / 1_000_000)} s`;
  return from === to
    ? `restarted, and active after ${wait}`
    : `took the Lease from ${from} after ${wait}`;
}
