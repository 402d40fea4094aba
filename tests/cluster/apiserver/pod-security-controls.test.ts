import { describe, expect, test } from 'vitest';
import type { PodTemplate } from '../../../labs/cluster/api/index.ts';
import { findViolations } from '../../../labs/cluster/apiserver/admission/pod-security/evaluate.ts';
import {
  formatStandard,
  parsePolicy,
  type Standard,
} from '../../../labs/cluster/apiserver/admission/pod-security/policy.ts';

/** Changes to a pod that meets the restricted level. */
interface Changes {
  readonly annotations?: Record<string, string>;
  readonly spec?: object;
  readonly pod?: object;
  readonly container?: object;
  readonly context?: object;
}

const safe = { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } };

function check(level: Standard['level'], changes: Changes, minor = Infinity): string[] {
  const { annotations = {}, container, context, pod, spec } = changes;
  const template: PodTemplate = {
    metadata: { annotations },
    spec: {
      securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' }, ...pod },
      containers: [{ name: 'a', securityContext: { ...safe, ...context }, ...container }],
      ...spec,
    },
  };
  return findViolations({ level, minor }, template).map((one) => `${one.reason} (${one.detail})`);
}

const unconfined = { type: 'Unconfined' };
const privileged = { securityContext: { ...safe, privileged: true } };
const hostPath = { spec: { volumes: [{ name: 'v', hostPath: { path: '/' } }] } };
const probeHost = { container: { livenessProbe: { httpGet: { host: 'h', port: 80 } } } };
const sysctl = (name: string): Changes => ({ pod: { sysctls: [{ name }] } });
const adding = (...add: string[]): Changes => ({
  context: { capabilities: { drop: ['ALL'], add } },
});
const APPARMOR = 'container.apparmor.security.beta.kubernetes.io/a';
const SECCOMP = 'seccomp.security.alpha.kubernetes.io/pod';

describe('the baseline level', () => {
  test.each<[string, Changes]>([
    [
      'forbidden AppArmor profile (pod and container "a" must not set AppArmor profile type ' +
        'to "Unconfined")',
      { pod: { appArmorProfile: unconfined }, context: { appArmorProfile: unconfined } },
    ],
    [
      'forbidden AppArmor profile (annotation must not set AppArmor profile type to ' +
        `"${APPARMOR}="unconfined"")`,
      { annotations: { [APPARMOR]: 'unconfined' } },
    ],
    [
      'non-default capabilities (container "a" must not include "NET_RAW", "SYS_ADMIN" in ' +
        'securityContext.capabilities.add)',
      adding('SYS_ADMIN', 'CHOWN', 'NET_RAW'),
    ],
    [
      'host namespaces (hostNetwork=true, hostPID=true, hostIPC=true)',
      { spec: { hostIPC: true, hostPID: true, hostNetwork: true } },
    ],
    ['hostPath volumes (volume "v")', hostPath],
    [
      'hostPort (container "a" uses hostPorts 443, 80)',
      { container: { ports: [{ hostPort: 80 }, { hostPort: 443 }, { hostPort: 0 }] } },
    ],
    ['probe or lifecycle host (container "a" uses probe or lifecycle host "h")', probeHost],
    [
      'probe or lifecycle host (container "a" uses probe or lifecycle hosts "g", "h")',
      {
        container: {
          startupProbe: { tcpSocket: { host: 'h' } },
          lifecycle: { preStop: { httpGet: { host: 'g' } } },
        },
      },
    ],
    [
      'privileged (containers "init", "a", "debug" must not set securityContext.privileged=true)',
      {
        container: privileged,
        spec: {
          initContainers: [{ name: 'init', ...privileged }],
          ephemeralContainers: [{ name: 'debug', ...privileged }],
        },
      },
    ],
    [
      'procMount (container "a" must not set securityContext.procMount to "Unmasked")',
      { context: { procMount: 'Unmasked' } },
    ],
    [
      'seLinuxOptions (pod and container "a" set forbidden securityContext.seLinuxOptions: ' +
        'type "spc_t"; user may not be set; role may not be set)',
      {
        pod: { seLinuxOptions: { type: 'spc_t' } },
        context: { seLinuxOptions: { user: 'u', role: 'r' } },
      },
    ],
    [
      'seccompProfile (pod must not set securityContext.seccompProfile.type to "Unconfined")',
      { pod: { seccompProfile: unconfined } },
    ],
    ['forbidden sysctls (kernel.msgmax)', sysctl('kernel.msgmax')],
    [
      'hostProcess (pod must not set securityContext.windowsOptions.hostProcess=true)',
      { pod: { windowsOptions: { hostProcess: true } } },
    ],
  ])('forbids %s', (message, changes) => {
    expect(check('baseline', changes)).toEqual([message]);
    expect(check('restricted', changes)).toHaveLength(1);
    expect(check('privileged', changes)).toEqual([]);
  });
});

describe('the restricted level', () => {
  test.each<[string, Changes]>([
    [
      'allowPrivilegeEscalation != false (container "a" must set ' +
        'securityContext.allowPrivilegeEscalation=false)',
      { context: { allowPrivilegeEscalation: undefined } },
    ],
    [
      'unrestricted capabilities (container "a" must set ' +
        'securityContext.capabilities.drop=["ALL"]; container "a" must not include "CHOWN" in ' +
        'securityContext.capabilities.add)',
      { context: { capabilities: { drop: ['NET_RAW'], add: ['CHOWN'] } } },
    ],
    [
      'restricted volume types (volume "v" uses restricted volume type "nfs")',
      {
        spec: {
          volumes: [
            { name: 'v', nfs: {} },
            { name: 'w', emptyDir: {} },
          ],
        },
      },
    ],
    [
      'runAsNonRoot != true (pod or container "a" must set securityContext.runAsNonRoot=true)',
      { pod: { runAsNonRoot: undefined } },
    ],
    [
      'runAsNonRoot != true (container "a" must not set securityContext.runAsNonRoot=false)',
      { context: { runAsNonRoot: false } },
    ],
    ['runAsUser=0 (pod must not set runAsUser=0)', { pod: { runAsUser: 0 } }],
    [
      'seccompProfile (pod or container "a" must set securityContext.seccompProfile.type to ' +
        '"RuntimeDefault" or "Localhost")',
      { pod: { seccompProfile: undefined } },
    ],
  ])('forbids this setting, which baseline allows: %s', (message, changes) => {
    expect(check('restricted', changes)).toEqual([message]);
    expect(check('baseline', changes)).toEqual([]);
  });

  test.each<[string, Changes]>([
    ['NET_BIND_SERVICE', adding('NET_BIND_SERVICE')],
    ['user 1', { context: { runAsUser: 1 } }],
    ['privileged: false', { context: { privileged: false } }],
    ['a local AppArmor profile', { annotations: { [APPARMOR]: 'localhost/web' } }],
    ['an SELinux level', { pod: { seLinuxOptions: { level: 's0', type: 'container_t' } } }],
    [
      'settings on the container alone',
      {
        pod: { runAsNonRoot: undefined, seccompProfile: undefined },
        context: { runAsNonRoot: true, seccompProfile: { type: 'Localhost' } },
      },
    ],
  ])('allows %s', (_what, changes) => {
    expect(check('restricted', changes)).toEqual([]);
  });
});

describe('across policy versions', () => {
  const userNamespace = { hostUsers: false };

  test.each<[string, number, Changes]>([
    ['privilege escalation', 8, { context: { allowPrivilegeEscalation: true } }],
    ['a missing seccomp profile', 19, { pod: { seccompProfile: undefined } }],
    ['keeping capabilities', 22, { context: { capabilities: {} } }],
    ['user 0', 23, { context: { runAsUser: 0 } }],
    ['a probe host', 34, probeHost],
  ])('%s is forbidden from v1.%i', (_what, minor, changes) => {
    expect(check('restricted', changes, minor - 1)).toEqual([]);
    expect(check('restricted', changes, minor)).toHaveLength(1);
  });

  test.each<[string, number, Standard['level'], Changes]>([
    ['the seccomp annotation', 19, 'baseline', { annotations: { [SECCOMP]: 'unconfined' } }],
    [
      'a Windows pod without Linux fields',
      25,
      'restricted',
      {
        spec: { os: { name: 'windows' } },
        pod: { seccompProfile: undefined },
        container: { securityContext: {} },
      },
    ],
    ['reserved ports', 27, 'baseline', sysctl('net.ipv4.ip_local_reserved_ports')],
    ['TCP keepalive', 29, 'baseline', sysctl('net.ipv4.tcp_keepalive_time')],
    [
      'container_engine_t',
      31,
      'baseline',
      { pod: { seLinuxOptions: { type: 'container_engine_t' } } },
    ],
    ['TCP buffers', 32, 'baseline', sysctl('net.ipv4.tcp_rmem')],
    [
      'root in a user namespace',
      35,
      'restricted',
      { spec: userNamespace, pod: { runAsUser: 0, runAsNonRoot: false } },
    ],
    [
      'procMount in a user namespace',
      35,
      'baseline',
      { spec: userNamespace, context: { procMount: 'Unmasked' } },
    ],
  ])('%s is allowed from v1.%i at the %s level', (_what, minor, level, changes) => {
    expect(check(level, changes, minor - 1)).not.toEqual([]);
    expect(check(level, changes, minor)).toEqual([]);
  });

  test('restricted forbids procMount even in a user namespace', () => {
    expect(
      check('restricted', { spec: userNamespace, context: { procMount: 'Unmasked' } }),
    ).toHaveLength(1);
  });
});

test.each<[Record<string, string>, string, string, number]>([
  [{}, 'privileged:latest', 'privileged:latest', 0],
  [{ enforce: 'baseline', 'enforce-version': 'v1.0' }, 'baseline:v1.0', 'baseline:v1.0', 0],
  [{ enforce: 'baseline', 'warn-version': 'v1.30' }, 'baseline:latest', 'baseline:v1.30', 0],
  [{ enforce: 'restricted', warn: 'privileged' }, 'restricted:latest', 'privileged:latest', 0],
  [{ enforce: 'strict' }, 'restricted:latest', 'privileged:latest', 1],
  [{ warn: 'strict', audit: '' }, 'privileged:latest', 'privileged:latest', 2],
  [
    { 'enforce-version': '1.30', 'warn-version': 'v1.01' },
    'privileged:latest',
    'privileged:latest',
    2,
  ],
])('a namespace with the labels %j enforces %s and warns at %s', (modes, enforce, warn, errors) => {
  const labels = Object.entries(modes).map(([mode, value]) => [
    `pod-security.kubernetes.io/${mode}`,
    value,
  ]);
  const policy = parsePolicy(Object.fromEntries(labels));
  expect([policy.enforce, policy.warn].map(formatStandard)).toEqual([`"${enforce}"`, `"${warn}"`]);
  expect(policy.errors).toHaveLength(errors);
});
