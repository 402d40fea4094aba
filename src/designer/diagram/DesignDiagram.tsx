/*
 * A design's hosts in their zones, in the notation of the labs' diagrams. It's HTML rather than
 * SVG, because each host is a form control and there are no connections to route.
 */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { HOST_ROLES, type Design } from '../../../labs/designer/design.ts';
import { count } from '../../../labs/designer/phrases.ts';
import { formatDuration } from '../../../labs/designer/report/text.ts';
import type { FailureResult } from '../../../labs/designer/results.ts';
import InlineIcon from '../../diagram/InlineIcon.tsx';
import { diagramStateOf, type HostState, type QuorumState } from './host-states.ts';
import HostCard from './HostCard.tsx';

interface Props {
  design: Design;
  result?: FailureResult;
  onMove?: (host: string, zone: string | undefined) => void;
}

export default function DesignDiagram({ design, onMove, result }: Props) {
  const { hosts, partitioned, quorum } = diagramStateOf(design, result);
  const zones = Object.keys(design.zones);
  const zoned = hosts.filter(({ zone }) => zone !== undefined);
  const unzoned = hosts.filter(({ zone }) => zone === undefined);
  const root = useRef<HTMLElement>(null);
  const moved = useRef<string>();
  // A host's card is a new element in its new zone, so it has to take the focus again.
  useLayoutEffect(() => {
    if (moved.current) root.current!.querySelector<HTMLElement>(moved.current)?.focus();
    moved.current = undefined;
  });
  const move = (host: string, zone: string | undefined): void => {
    moved.current = `[data-host="${host}"] select`;
    onMove!(host, zone);
  };
  const canMove = onMove !== undefined && zones.length > 0;
  /** @param level the hosts of all the zones in this row, whose tiers line up */
  const drawTiers = (level: readonly HostState[], zone?: string) =>
    rolesOf(level).map((role) => (
      <div key={role} class="q-plan-tier">
        {level
          .filter((host) => host.role === role && host.zone === zone)
          .map((host) => (
            <HostCard
              key={host.name}
              host={host}
              zones={zones}
              result={result}
              hasQuorum={quorum.connected >= quorum.needed}
              onMove={canMove && move}
            />
          ))}
      </div>
    ));
  const lostZone = result?.failure.kind === 'zone' ? result.failure.zone : undefined;
  return (
    <figure class="q-plan" ref={root}>
      {result && <Client result={result} />}
      {unzoned.length > 0 && (
        <div class="q-plan-zone is-none" role="group" aria-label="No zone">
          {zones.length > 0 && (
            <p class="q-plan-title">Outside the zones{partitioned && ', reaching both sides'}</p>
          )}
          {drawTiers(unzoned)}
        </div>
      )}
      {zones.length > 0 && (
        <div class="q-plan-zones" style={{ '--rows': rolesOf(zoned).length + 1 }}>
          {zones.map((zone) => {
            const fault = zone === lostZone ? 'lost' : zone === partitioned ? 'partitioned' : '';
            return (
              <div key={zone} class="q-plan-zone" data-fault={fault} role="group" aria-label={zone}>
                <ZoneTitle zone={zone} fault={fault} />
                {drawTiers(zoned, zone)}
              </div>
            );
          })}
        </div>
      )}
      <figcaption>
        <Quorum {...quorum} failure={result?.failure} />
        {canMove && <span>Select a host to move it to another zone.</span>}
      </figcaption>
    </figure>
  );
}

function rolesOf(hosts: readonly HostState[]) {
  return HOST_ROLES.filter((role) => hosts.some((host) => host.role === role));
}

function Client({ result: { failure, reads, writes } }: { result: FailureResult }) {
  const isDown = reads.verdict === 'down' || writes.verdict === 'down';
  const seconds = Math.max(reads.seconds, writes.seconds);
  const works = seconds > 0 ? `works again after ${formatDuration(seconds)}` : 'works';
  const where = failure.kind === 'partition' ? ` outside ${failure.zone}` : '';
  return (
    <p class={`q-plan-client${isDown ? ' is-down' : ''}`}>
      <InlineIcon name="kubectl" />
      <span>
        kubectl{where} <small>{isDown ? 'fails' : works}</small>
      </span>
    </p>
  );
}

function ZoneTitle({ zone, fault }: { zone: string; fault: string }) {
  return (
    <p class="q-plan-title">
      <InlineIcon name="zone" />
      {zone}{' '}
      {fault !== '' && <span class="q-plan-fault">{fault === 'lost' ? 'outage' : fault}</span>}
    </p>
  );
}

interface QuorumProps extends QuorumState {
  failure: FailureResult['failure'] | undefined;
}

function Quorum({ connected, failure, members, needed }: QuorumProps) {
  const isLost = connected < needed;
  const text = failure
    ? `${isLost ? 'etcd has no quorum' : 'etcd has quorum'}: ${connected} of ${members} ` +
      `${failure.kind === 'partition' ? 'connected' : 'up'}, needs ${needed}`
    : `${count(members, 'etcd member')}, ${needed} needed for quorum`;
  return (
    <span class={`q-plan-quorum${isLost ? ' is-lost' : ''}`}>
      <span aria-hidden="true">
        {Array.from({ length: members }, (_, at) => (
          <i key={at} class={at < connected ? '' : 'is-missing'} />
        ))}
      </span>
      {text}
    </span>
  );
}
