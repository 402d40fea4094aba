// The controls of the baseline level. Source: policy/check_*.go
import type { Container } from '../../../api/index.ts';
import {
  containersWhere,
  contextOf,
  findForbidden,
  formatList,
  joinSetters,
  plural,
  quoteAll,
  describeMatchingContexts,
  sortedSet,
  useOrUses,
  violation,
  type Control,
  type SecurityContext,
  type PodSubject,
  type Violation,
} from './control.ts';

const defaultCapabilities = [
  ...['AUDIT_WRITE', 'CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'FSETID', 'KILL', 'MKNOD'],
  ...['NET_BIND_SERVICE', 'SETFCAP', 'SETGID', 'SETPCAP', 'SETUID', 'SYS_CHROOT'],
];

/** Each safe sysctl, with the minor version that first allowed it. */
const safeSysctls: ReadonlyMap<string, number> = new Map([
  ['kernel.shm_rmid_forced', 0],
  ['net.ipv4.ip_local_port_range', 0],
  ['net.ipv4.tcp_syncookies', 0],
  ['net.ipv4.ping_group_range', 0],
  ['net.ipv4.ip_unprivileged_port_start', 0],
  ['net.ipv4.ip_local_reserved_ports', 27],
  ['net.ipv4.tcp_keepalive_time', 29],
  ['net.ipv4.tcp_fin_timeout', 29],
  ['net.ipv4.tcp_keepalive_intvl', 29],
  ['net.ipv4.tcp_keepalive_probes', 29],
  ['net.ipv4.tcp_rmem', 32],
  ['net.ipv4.tcp_wmem', 32],
]);

function unconfinedType(profile: SecurityContext['seccompProfile']): string[] {
  if (profile === undefined) return [];
  const { type = '' } = profile;
  return type === 'RuntimeDefault' || type === 'Localhost' ? [] : [type];
}

function formatAnnotations(entries: readonly [string, string][]): string[] {
  return entries.map(([key, value]) => `${key}=${JSON.stringify(value)}`).sort();
}

export const appArmor: Control = (subject) => {
  const { who, values } = findForbidden(subject, (one) => unconfinedType(one.appArmorProfile));
  const annotations = formatAnnotations(
    Object.entries(subject.annotations).filter(
      ([key, value]) =>
        key.startsWith('container.apparmor.security.beta.kubernetes.io/') &&
        !/^($|runtime\/default$|localhost\/)/.test(value),
    ),
  );
  const all = [...values, ...annotations];
  return violation(
    plural('forbidden AppArmor profile', all),
    joinSetters(who, annotations.length > 0 ? plural('annotation', annotations) : ''),
    `must not set AppArmor profile type to ${quoteAll(all)}`,
  );
};

/** Describes the added capabilities that aren't allowed, or returns '' if there are none. */
export function describeAddedCapabilities(subject: PodSubject, allowed: readonly string[]): string {
  const { who, values } = findForbidden(subject, ({ capabilities }) =>
    (capabilities?.add ?? []).filter((name) => !allowed.includes(name)),
  );
  return who && `${who} must not include ${quoteAll(values)} in securityContext.capabilities.add`;
}

export const capabilities: Control = (subject) => {
  const detail = describeAddedCapabilities(subject, defaultCapabilities);
  return detail === '' ? undefined : { reason: 'non-default capabilities', detail };
};

export const hostNamespaces: Control = ({ spec }) => {
  const shared = (['hostNetwork', 'hostPID', 'hostIPC'] as const).filter((field) => spec[field]);
  if (shared.length === 0) return undefined;
  return { reason: 'host namespaces', detail: shared.map((field) => `${field}=true`).join(', ') };
};

export const hostPathVolumes: Control = ({ spec }) => {
  const names = (spec.volumes ?? []).filter(({ hostPath }) => hostPath).map(({ name }) => name);
  if (names.length === 0) return undefined;
  return { reason: 'hostPath volumes', detail: formatList('volume', names) };
};

export const hostPorts: Control = ({ containers }) => {
  const portsOf = ({ ports = [] }: Container): string[] =>
    ports.flatMap(({ hostPort }) => (hostPort ? [String(hostPort)] : []));
  const names = containers.filter((one) => portsOf(one).length > 0).map(({ name }) => name);
  const ports = sortedSet(containers.flatMap(portsOf));
  const what = `${useOrUses(names)} ${plural('hostPort', ports)} ${ports.join(', ')}`;
  return violation('hostPort', formatList('container', names), what);
};

function hostsOf({ lifecycle, livenessProbe, readinessProbe, startupProbe }: Container): string[] {
  type Handler = Pick<NonNullable<Container['livenessProbe']>, 'httpGet' | 'tcpSocket'>;
  const probes = [livenessProbe, readinessProbe, startupProbe];
  const handlers: (Handler | undefined)[] = [...probes, lifecycle?.postStart, lifecycle?.preStop];
  return handlers
    .flatMap((handler) => [handler?.httpGet?.host ?? '', handler?.tcpSocket?.host ?? ''])
    .filter((host) => host !== '');
}

export const hostProbes: Control = ({ containers, minor }) => {
  if (minor < 34) return undefined;
  const offenders = containers.filter((one) => hostsOf(one).length > 0);
  const names = sortedSet(offenders.map(({ name }) => name));
  const reason = 'probe or lifecycle host';
  const hosts = formatList(reason, sortedSet(offenders.flatMap(hostsOf)));
  return violation(reason, formatList('container', names), `${useOrUses(names)} ${hosts}`);
};

export const privileged: Control = (subject) => {
  const who = containersWhere(subject, (context) => context.privileged === true);
  return violation('privileged', who, 'must not set securityContext.privileged=true');
};

export const procMount: Control = (subject) => {
  const { who, values } = findForbidden(subject, ({ procMount: type = 'Default' }) =>
    type === 'Default' ? [] : [type],
  );
  const what = `must not set securityContext.procMount to ${quoteAll(values)}`;
  return violation('procMount', who, what);
};

export const seLinux: Control = (subject) => {
  const allowed = ['', 'container_t', 'container_init_t', 'container_kvm_t'];
  if (subject.minor >= 31) allowed.push('container_engine_t');
  const typesOf = ({ seLinuxOptions: { type = '' } = {} }: SecurityContext): string[] =>
    allowed.includes(type) ? [] : [type];
  const fieldsOf = ({ seLinuxOptions }: SecurityContext): string[] =>
    (['user', 'role'] as const).filter((field) => seLinuxOptions?.[field]);
  const who = describeMatchingContexts(
    subject,
    (one) => typesOf(one).length + fieldsOf(one).length > 0,
  );
  const fields = findForbidden(subject, fieldsOf).values.toReversed();
  const problems = [
    formatList('type', findForbidden(subject, typesOf).values),
    ...fields.map((field) => `${field} may not be set`),
  ].filter((problem) => problem !== '');
  const what = `set forbidden securityContext.seLinuxOptions: ${problems.join('; ')}`;
  return violation('seLinuxOptions', who, what);
};

export const seccomp: Control = (subject) => {
  if (subject.minor < 19) return checkSeccompAnnotations(subject);
  const { who, values } = findForbidden(subject, (one) => unconfinedType(one.seccompProfile));
  const what = `must not set securityContext.seccompProfile.type to ${quoteAll(values)}`;
  return violation('seccompProfile', who, what);
};

function checkSeccompAnnotations({ annotations, containers }: PodSubject): Violation | undefined {
  const domain = 'seccomp.security.alpha.kubernetes.io';
  const keys = [`${domain}/pod`, ...containers.map(({ name }) => `container.${domain}/${name}`)];
  const found = formatAnnotations(
    Object.entries(annotations).filter(
      ([key, value]) =>
        keys.includes(key) && !/^((runtime|docker)\/default$|localhost\/)/.test(value),
    ),
  );
  if (found.length === 0) return undefined;
  const detail = `forbidden ${plural('annotation', found)} ${found.join(', ')}`;
  return { reason: 'seccompProfile', detail };
}

export const sysctls: Control = ({ minor, spec }) => {
  const unsafe = (contextOf(spec).sysctls ?? [])
    .map(({ name }) => name)
    .filter((name) => !safeSysctls.has(name) || minor < safeSysctls.get(name)!);
  return unsafe.length > 0 ? { reason: 'forbidden sysctls', detail: unsafe.join(', ') } : undefined;
};

export const hostProcess: Control = (subject) => {
  const who = describeMatchingContexts(
    subject,
    ({ windowsOptions }) => windowsOptions?.hostProcess === true,
  );
  const what = 'must not set securityContext.windowsOptions.hostProcess=true';
  return violation('hostProcess', who, what);
};
