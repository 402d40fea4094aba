/* Borrows the rules' findings for a broader question, and has the wording that answers share. */
import { chooseApp, type App } from '../../health/choose-app.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { formatList, present, type Cause, type Finding, type Findings } from '../finding.ts';
import { inquire, type Inquiry, type WouldStop } from '../subjects.ts';
import type { World } from '../world.ts';

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

export const formatNoVitalHost = (subject = 'it'): string =>
  `No single host failure would stop ${subject}`;

export const spell = (count: number): string => NUMBERS[count] ?? `${count}`;

export const formatHosts = (hosts: readonly { readonly name: string }[]): string =>
  formatList([...new Set(hosts.map(({ name }) => name))]);

export const isEtcdLab = ({ cluster }: World): boolean => cluster.topology.profile === 'etcd';

/** The app that the health observer follows. */
export function findMainApp({ kernel, sources }: World): App | undefined {
  return chooseApp(sources.stored, kernel);
}

export function failure(question: string, findings: Findings, summary?: string): Inquiry {
  return { question, findings, summary, healthy: '' };
}

/** Undefined unless the rules find something wrong with the subject. */
export function ask(world: World, subject = '', namespace = 'default'): Inquiry | undefined {
  const inquiry = inquire(world, { subject, namespace });
  return typeof inquiry !== 'string' && inquiry.findings.some(Boolean) ? inquiry : undefined;
}

export const findingsOf = (inquiry: Inquiry | undefined): Finding[] =>
  present(inquiry?.findings ?? []);

/** The causes at the ends of these chains. */
export function causesOf(findings: Findings): Cause[] {
  // Chains share their findings, and a set's iterator also visits what's added on the way.
  const all = new Set(present(findings));
  for (const { because = [] } of all) for (const one of present(because)) all.add(one);
  return [...all].flatMap(({ causes = [] }) => present(causes));
}

/** Whether the findings have causes, all of which the known ones have too. */
export function isCovered(findings: Findings, known: Findings): boolean {
  const blamed = new Set(causesOf(known).map(({ did }) => did));
  const causes = causesOf(findings);
  return causes.length > 0 && causes.every(({ did }) => blamed.has(did));
}

/** Keeps the first chain, and each later one that leads to another cause. */
export function withoutRepeats(findings: Findings): Finding[] {
  const kept: Finding[] = [];
  for (const one of present(findings)) {
    if (kept.length === 0 || (causesOf([one]).length > 0 && !isCovered([one], kept)))
      kept.push(one);
  }
  return kept;
}

export function findVitalHosts(world: World, survives: (lost: ObservedHost) => boolean): WouldStop {
  const vital = world.sources.hosts
    .filter((host) => host.machine.isOn && host.role !== 'workstation' && !survives(host))
    .sort((a, b) => Number(a.role === 'balancer') - Number(b.role === 'balancer'));
  const hosts = vital.map(({ name }) => name);
  const names = formatList(
    hosts.map((name) => (name === 'lb' ? 'the load balancer' : name)),
    'or',
  );
  const format = (subject?: string): string =>
    names
      ? `The loss of ${names}${subject ? ` would stop ${subject}` : ''}.`
      : `${formatNoVitalHost(subject)}, though some requests may fail during the failover.`;
  return { hosts, format };
}
