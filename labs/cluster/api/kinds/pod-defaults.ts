import type { Pod } from './pod.ts';
import type { Container, Probe, Volume } from './pod-spec.ts';

/** Source: pkg/apis/core/v1/defaults.go `SetDefaults_Pod` */
export function setPodDefaults({ spec }: Pick<Pod, 'spec'>): void {
  setTemplateDefaults({ spec });
  spec.enableServiceLinks ??= true;
  for (const container of [...(spec.initContainers ?? []), ...spec.containers]) {
    const { ports = [], resources = {} } = container;
    if (spec.hostNetwork) for (const port of ports) port.hostPort ||= port.containerPort;
    if (resources.limits) resources.requests = { ...resources.limits, ...resources.requests };
  }
}

/** Sets the defaults that apply to both pods and pod templates. Source: `SetDefaults_PodSpec` */
export function setTemplateDefaults({ spec }: Pick<Pod, 'spec'>): void {
  spec.containers ??= [];
  spec.restartPolicy ||= 'Always';
  spec.terminationGracePeriodSeconds ??= 30;
  spec.dnsPolicy ||= 'ClusterFirst';
  spec.securityContext ??= {};
  spec.schedulerName ||= 'default-scheduler';
  // `serviceAccount` is a deprecated alias. If the two differ, `serviceAccountName` wins.
  const account = spec.serviceAccountName || spec.serviceAccount;
  if (account) Object.assign(spec, { serviceAccountName: account, serviceAccount: account });
  for (const volume of spec.volumes ?? []) setVolumeDefaults(volume);
  const { initContainers = [], containers, ephemeralContainers = [] } = spec;
  for (const container of [...initContainers, ...containers, ...ephemeralContainers]) {
    setContainerDefaults(container);
  }
}

/** Volume sources whose `defaultMode` defaults to 0644. */
const modes = ['configMap', 'downwardAPI', 'projected', 'secret'];

function setVolumeDefaults(volume: Volume): void {
  const [source] = Object.keys(volume).filter((key) => key !== 'name');
  if (source === undefined) volume['emptyDir'] = {};
  else if (modes.includes(source)) {
    const fields = volume[source] as { defaultMode?: number };
    fields.defaultMode ??= 0o644;
  } else if (volume.hostPath) volume.hostPath.type ??= '';
}

function setContainerDefaults(container: Container): void {
  container.resources ??= {};
  container.terminationMessagePath ||= '/dev/termination-log';
  container.terminationMessagePolicy ||= 'File';
  container.imagePullPolicy ||= pullPolicyOf(container.image ?? '');
  for (const port of container.ports ?? []) port.protocol ||= 'TCP';
  for (const { valueFrom } of container.env ?? []) {
    const { fieldRef } = valueFrom ?? {};
    if (fieldRef) fieldRef.apiVersion ||= 'v1';
  }
  for (const name of ['livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
    const probe = container[name];
    if (probe) setProbeDefaults(probe);
  }
}

function pullPolicyOf(image: string): 'Always' | 'IfNotPresent' {
  const name = image.slice(image.lastIndexOf('/') + 1);
  const isLatest = !name.includes('@') && (!name.includes(':') || name.endsWith(':latest'));
  return isLatest ? 'Always' : 'IfNotPresent';
}

function setProbeDefaults(probe: Probe): void {
  if (probe.httpGet) {
    probe.httpGet.path ||= '/';
    probe.httpGet.scheme ||= 'HTTP';
  }
  if (probe.grpc) probe.grpc.service ??= '';
  probe.timeoutSeconds ||= 1;
  probe.periodSeconds ||= 10;
  probe.successThreshold ||= 1;
  probe.failureThreshold ||= 3;
}
