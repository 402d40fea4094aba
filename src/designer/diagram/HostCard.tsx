import { count } from '../../../labs/designer/phrases.ts';
import type { FailureResult } from '../../../labs/designer/results.ts';
import type { IconName } from '../../diagram/icons.ts';
import InlineIcon from '../../diagram/InlineIcon.tsx';
import Icon from '../Icon.tsx';
import type { HostState } from './host-states.ts';

interface Props {
  host: HostState;
  /** Whether any group of etcd members has quorum. */
  hasQuorum: boolean;
  zones: readonly string[];
  result: FailureResult | undefined;
  onMove: false | ((host: string, zone: string | undefined) => void);
}

const LABELS: Partial<Record<IconName, string>> = {
  'kube-apiserver': 'API server',
  haproxy: 'Load balancer',
};

export default function HostCard({ hasQuorum, host, onMove, result, zones }: Props) {
  const { components, isOff, name } = host;
  const nodes = result?.baseline.judged.flatMap((workload) => workload.nodes) ?? [];
  const pods = nodes.filter((node) => node === name).length;
  const isCutOff = result?.failure.kind === 'partition' && result.failure.zone === host.zone;
  const isBlocked = result?.blockedDrains.some(({ node }) => node === name) === true;
  return (
    <div class={`q-plan-host${isOff ? ' is-off' : ''}`} data-host={name}>
      <p class="q-plan-title">
        <InlineIcon name="host" />
        {name}
        {onMove && <Icon name="chevron" />}
        {(isOff || isBlocked) && (
          <span class="q-plan-fault">{isOff ? 'powered off' : 'drain blocked'}</span>
        )}
      </p>
      <ul>
        {components.map(({ name: component, note, problem }) => (
          <li
            key={component}
            class={problem && (component === 'etcd' && !hasQuorum ? 'is-cause' : 'is-degraded')}
          >
            <InlineIcon name={component} />
            <span>
              {LABELS[component] ?? component}{' '}
              {(problem ?? note) && <small>{problem ?? note}</small>}
            </span>
          </li>
        ))}
        {pods > 0 && (
          <li class={`is-pods${isCutOff ? ' is-degraded' : ''}`}>
            <InlineIcon name="pod" />
            <span>
              {count(pods, 'pod')} {isCutOff && <small>cut off</small>}
            </span>
          </li>
        )}
      </ul>
      {onMove && (
        <select
          aria-label={`Zone of ${name}`}
          value={host.zone ?? ''}
          onChange={({ currentTarget }) => onMove(name, currentTarget.value || undefined)}
        >
          {zones.map((zone) => (
            <option key={zone} value={zone}>
              {zone}
            </option>
          ))}
          <option value="">No zone</option>
        </select>
      )}
    </div>
  );
}
