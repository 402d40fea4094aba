/* A VRRP takeover, and the settings that two keepalived instances must share. */
import type { KeepalivedView } from '../../../cluster/keepalived/index.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { blameFile, readFileAt } from '../blame/files.ts';
import { CONFIG_PATHS, loadTimeOf } from '../blame/load-times.ts';
import { latestOf, type Finding } from '../finding.ts';
import { withRemark } from '../statement.ts';
import type { World } from '../world.ts';
import { nameOf } from './processes.ts';
import { awaiting, RECOVERY_US } from './recovery.ts';
import { findWait, withPendingRepair } from './repairs.ts';

const NAME = 'keepalived';
const CONFIG = CONFIG_PATHS[NAME];

const valueOf = (text: string, keyword: string): string | undefined =>
  new RegExp(`\\b${keyword}\\s+([^\\s}]+)`).exec(text)?.[1];

/** These mirror the checks in cluster/keepalived/advert.ts. */
const SETTINGS: Readonly<Record<string, (text: string) => unknown>> = {
  virtual_router_id: (text) => valueOf(text, 'virtual_router_id'),
  version: (text) => valueOf(text, 'version') ?? valueOf(text, 'vrrp_version') ?? '2',
  auth_type: (text) => valueOf(text, 'auth_type'),
  auth_pass: (text) => valueOf(text, 'auth_pass')?.slice(0, 8),
  advert_int: (text) => Number(valueOf(text, 'advert_int') ?? 1),
  unicast_peer: (text) => /\bunicast_peer\s*\{\s*\d/.test(text),
  virtual_ipaddress: (text) =>
    /\bvirtual_ipaddress\s*\{[^}]*/
      .exec(text)?.[0]
      .match(/\d+(\.\d+){3}/g)
      ?.sort()
      .join(),
};

export const routerOf = ({ machine }: ObservedHost) =>
  [...machine.processes.values()]
    .map((process) => process.readView() as KeepalivedView | undefined)
    .find((view) => view?.kind === NAME)?.instances[0];

/** For a host that has just come back. In a plain failover, the lost master is the cause. */
export function whyNotMasterYet(world: World, host: ObservedHost): Finding | undefined {
  const ageOf = (name: string): number =>
    world.kernel.nowUs - (host.process(name)?.startedAtUs ?? -Infinity);
  const newest = ageOf(NAME) <= ageOf('haproxy') ? NAME : 'haproxy';
  const hasMaster = world.hostsOf(NAME).some((one) => routerOf(one)?.state === 'MASTER');
  if (hasMaster || ageOf(newest) > RECOVERY_US) return undefined;
  const wait =
    routerOf(host)?.state === 'FAULT'
      ? 'its health check to pass'
      : 'three VRRP advertisement intervals without a master';
  const text = `${nameOf(host, NAME)} is waiting for ${wait} before it takes the virtual IP.`;
  const place = `${host.name}/${NAME}`;
  return { ...awaiting(world, `${host.name}/${newest}`, text), place, topic: 'virtualIp' };
}

export function whyAdvertsIgnored(world: World, one: ObservedHost, other: ObservedHost): Finding[] {
  const hosts = [one, other];
  return Object.entries(SETTINGS).flatMap(([keyword, parse]): Finding[] => {
    const read = (text = ''): unknown => parse(text.replace(/[#!].*/g, ''));
    const loaded = hosts.map((host) =>
      read(readFileAt(world, host, CONFIG, loadTimeOf(host, NAME))),
    );
    if (loaded[0] === loaded[1]) return [];
    const edits = hosts.map((host, at) =>
      blameFile(world, host, CONFIG, (text) => read(text) === loaded[at]),
    );
    const finding: Finding = {
      text: `keepalived runs with a different \`${keyword}\` on ${one.name} than on ${other.name}.`,
      topic: 'virtualIp',
      causes: [latestOf(edits)],
      otherwise: `Compare \`${CONFIG}\` on the two.`,
    };
    // Either side can be changed to match the other.
    const written = hosts.map(({ machine }) => read(machine.files.read(CONFIG)));
    const stale = written[0] === written[1] && hosts.find((_, at) => written[at] !== loaded[at]);
    const noted = withPendingRepair(world, finding);
    if (!stale || noted !== finding) return [noted];
    const { next, state } = findWait(world, stale, NAME, CONFIG);
    const mechanism = `Both keepalived.conf files agree now, but ${nameOf(stale, NAME)} ${state}.`;
    return [{ ...withRemark(finding, mechanism), mechanism, next }];
  });
}
