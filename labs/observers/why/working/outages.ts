/* Failures of the API, etcd and the app, in the words of the sentence under the diagram. */
import { isEtcdObstacle } from '../../account/verdict.ts';
import { formatReason } from '../../account/wording.ts';
import type { App } from '../../health/choose-app.ts';
import { checkEtcdLab, CLIENT_PORT, EtcdMembers } from '../../health/etcd.ts';
import type { Health, HealthLevel, ServiceHealth } from '../../health/health-shape.ts';
import { combine } from '../../health/outcome.ts';
import { present, type Finding, type Findings } from '../finding.ts';
import { whyNoApi } from '../rules/api-clients.ts';
import { whyExpired } from '../rules/certificates.ts';
import { whySlowDisk } from '../rules/disks.ts';
import { whyCallFails } from '../rules/dns.ts';
import { whyBlocked } from '../rules/network.ts';
import { whyServiceLost } from '../rules/observed.ts';
import { whyEtcdFails } from '../rules/quorum.ts';
import { isRecovering } from '../rules/recovery.ts';
import type { Inquiry } from '../subjects.ts';
import type { World } from '../world.ts';
import { whyLinksFail } from './host-faults.ts';
import {
  ask,
  capitalize,
  failure,
  findingsOf,
  findMainApp,
  formatApp,
  isCovered,
  isEtcdLab,
  isFailing,
  withoutRepeats,
} from './inquiries.ts';
import { findApiPath, findClient, findQuorum, type Quorum } from './paths.ts';
import { whyUnbuilt } from './unbuilt.ts';

type Wording = readonly [question: string, state: string];

const API: Partial<Record<HealthLevel, Wording>> = {
  partial: ['Why do some API requests fail?', 'Some API requests fail'],
  'read-only': ['Why is the API read-only?', 'The API is read-only'],
  down: ['Why is the API down?', 'The API is down'],
};
const LOCKED_OUT: Wording = ['Why do your API requests fail?', 'Your API requests fail'];
const API_PAUSED: Wording = ['Why is the API paused?', 'The API is paused'];
const ETCD_PAUSED: Wording = ['Why are writes to etcd paused?', 'Writes are paused'];
const ETCD: Partial<Record<HealthLevel, Wording>> = {
  partial: ['Why do some writes to etcd fail?', 'Some writes fail'],
  'read-only': ['Why is etcd read-only?', 'etcd is read-only'],
  down: ['Why do writes to etcd fail?', 'Writes fail'],
};

/** Without a listener a server counts as not running, but `crictl ps` may show it Running. */
function findRestarts(findings: Findings, subject: string | undefined): string | undefined {
  for (const { because = [], place, text } of present(findings)) {
    const own = place === subject && /keeps restarting|can’t finish starting/.exec(text)?.[0];
    const found = own || findRestarts(because, subject);
    if (found) return found;
  }
  return undefined;
}

/** It's an outage even if no rule can explain it. */
function outage([question, state]: Wording, health: ServiceHealth, findings: Findings): Inquiry {
  const { subject } = health;
  const detail = formatReason(health)?.replace(
    'isn’t running',
    (all) => findRestarts(findings, subject) ?? all,
  );
  const text = `${state}${detail ? `: ${detail}` : ''}.`;
  const otherwise = 'If something has just changed, ask again in a few seconds.';
  const inquiry = failure(
    question,
    findings.some(Boolean) ? findings : [{ text, place: subject, otherwise }],
    text,
  );
  return { ...inquiry, symptom: state };
}

function doubt(world: World, what: string): Inquiry {
  const text = `The lab can’t tell whether requests to ${what} succeed.`;
  const otherwise = 'Send one, and then ask about that command.';
  return failure(`Does ${what} work?`, [{ text, because: whyLinksFail(world), otherwise }], text);
}

export function findEtcdOutage(world: World): Inquiry | undefined {
  const hosts = world.hostsOf('etcd');
  if (!hosts.some((host) => host.hasRun('etcd'))) return whyUnbuilt(world, 'etcd');
  const quorum = findQuorum(world);
  const health = isEtcdLab(world) ? checkEtcdLab(world.cluster) : checkMembers(world);
  const wording = health.isElecting ? ETCD_PAUSED : ETCD[health.level];
  if (!wording) {
    const faults = quorum ? whyImpaired(world, quorum) : [];
    if (faults.length > 0) return failure('What’s wrong with etcd?', faults);
    return quorum && health.level === 'up' ? undefined : doubt(world, 'etcd');
  }
  const findings = [
    ...findingsOf(ask(world, health.subject)),
    ...hosts.map((host) => whyEtcdFails(world, host)),
    ...(isEtcdLab(world) ? hosts : []).flatMap((host) =>
      whyBlocked(world, world.workstation, host, CLIENT_PORT),
    ),
  ];
  return outage(wording, health, withoutRepeats(findings));
}

/** Raft holds, but the leader or a member that the majority needs is slow or refuses clients. */
function whyImpaired(world: World, { leader, members, needed }: Quorum): Finding[] {
  const faults = present(
    members.map((host) => whyEtcdFails(world, host) ?? whyExpired(world, host, 'etcd')),
  );
  return whyEtcdFails(world, leader) || members.length - faults.length < needed ? faults : [];
}

/** A member that's cut off is its API server's problem, as long as the others commit writes. */
function checkMembers(world: World): ServiceHealth {
  const etcd = new EtcdMembers(world.cluster);
  const outcomes = etcd.all.map(({ process }) => etcd.check(process));
  return (
    etcd.checkQuorum() ??
    outcomes.find(({ level }) => level === 'up' || level === 'read-only') ??
    combine(outcomes)
  );
}

export function findApiOutage(world: World, { api }: Health): Inquiry | undefined {
  if (!api) return whyUnbuilt(world, 'kube-apiserver');
  const { host = world.workstation } = findClient(world) ?? {};
  const path = whyNoApi(world, host, 'kubectl');
  const wording = chooseApiWording(api);
  if (!wording) {
    const disks = world.hostsOf('etcd').map((one) => whySlowDisk(world, one));
    if (isCovered(path, disks)) return failure('Why is the API slow?', disks);
    // The health observer leaves out authorization and overload.
    const refusal = host === world.workstation ? ask(world, 'kubectl') : undefined;
    const isUp = api.level === 'up' && findApiPath(world).servers.length > 0;
    return refusal ?? (isUp ? undefined : doubt(world, 'the API'));
  }
  // A member that's still down is no part of an outage that will end without it.
  if (api.level === 'down' && isRecovering(path)) return outage(wording, api, path);
  const etcd = findingsOf(findEtcdOutage(world));
  // The way through each API server is a detour, if all of them end at etcd.
  if (isEtcdObstacle(api) && isCovered(path, etcd)) return outage(wording, api, etcd);
  const own = path.length > 0 ? path : findingsOf(ask(world, api.subject));
  const webhooks = api.obstacle?.kind === 'webhook' ? whyWebhooksFail(world) : [];
  return outage(wording, api, withoutRepeats([...webhooks, ...own, ...etcd]));
}

function chooseApiWording({
  isClientFault,
  isElecting,
  level,
}: ServiceHealth): Wording | undefined {
  if (isElecting) return API_PAUSED;
  return isClientFault && level === 'down' ? LOCKED_OUT : API[level];
}

function whyWebhooksFail(world: World): Finding[] {
  return (world.state.apiServers ?? []).flatMap(({ host, webhooks = [] }) =>
    webhooks.flatMap(({ failurePolicy, name, target }): Finding[] => {
      const [namespace = '', service = ''] = target.split('/');
      const because = whyCallFails(world, namespace, service, world.host(host)!);
      const text = `The API server can’t call the webhook ${name}, which fails closed.`;
      return failurePolicy === 'Fail' && because.length > 0
        ? [{ text, topic: 'webhooks', because }]
        : [];
    }),
  );
}

export function findAppOutage(world: World, { app: health }: Health): Inquiry | undefined {
  const app = findMainApp(world);
  return app && health?.isServed ? whyAppFails(world, app, health) : undefined;
}

export function whyAppFails(world: World, app: App, health: ServiceHealth): Inquiry | undefined {
  if (!isFailing(health)) return undefined;
  const { lostService, name, object, service } = app;
  const [routed = [], own = []] = present([service, object]).map(({ kind, metadata }) =>
    findingsOf(ask(world, `${kind}/${metadata.name}`, metadata.namespace)),
  );
  if (lostService) routed.unshift(whyServiceLost(world, name, lostService));
  const port = service?.spec.ports?.[0]?.nodePort;
  const blocked = world
    .hostsOf('kube-proxy')
    .flatMap((host) =>
      port && host.role === 'worker' ? whyBlocked(world, world.workstation, host, port) : [],
    );
  const findings = [[...routed, ...blocked], own, findingsOf(ask(world, health.subject))].find(
    (one) => one.length > 0,
  );
  const wording: Wording =
    health.level === 'down'
      ? [`Why is ${formatApp(name)} down?`, `${capitalize(formatApp(name))} is down`]
      : [`Why do some ${name} requests fail?`, `Some ${name} requests fail`];
  return outage(wording, health, withoutRepeats(findings ?? []));
}
