import { describe, expect, it } from 'vitest';
import type { Container, Pod, PodCondition, PodSpec } from '../../../labs/cluster/api/index.ts';
import { checkContainers } from '../../../labs/cluster/api/kinds/container-validation.ts';
import {
  podReady,
  podRestarts,
  podStatusText,
} from '../../../labs/cluster/api/kinds/pod-printer.ts';
import { qosClassOf } from '../../../labs/cluster/api/kinds/pod-qos.ts';
import { formatRfc3339, SECOND } from '../../../labs/cluster/kernel/index.ts';
import { withContainersEnded } from '../../../labs/cluster/kubelet/final-status.ts';
import { conditionsOf } from '../../../labs/cluster/kubelet/pod-conditions.ts';
import { phaseOf } from '../../../labs/cluster/kubelet/pod-phase.ts';
import type { PodStatusInputs } from '../../../labs/cluster/kubelet/pod-status.ts';
import { shouldRestart } from '../../../labs/cluster/kubelet/restart-policy.ts';
import { podWith, type Containers } from './statuses.ts';

describe('restart policy', () => {
  const rule = (operator: string): Partial<Container> => ({
    restartPolicy: 'Never',
    restartPolicyRules: [{ action: 'Restart', exitCodes: { operator, values: [42] } }],
  });

  it.each<[string, Partial<Container>, number, boolean]>([
    ['Always', {}, 0, true],
    ['Always', {}, 1, true],
    ['OnFailure', {}, 0, false],
    ['OnFailure', {}, 1, true],
    ['Never', {}, 0, false],
    ['Never', {}, 255, false],
    ['Always', { restartPolicy: 'Never' }, 1, false],
    ['Always', { restartPolicy: 'OnFailure' }, 0, false],
    ['Never', { restartPolicy: 'Always' }, 0, true],
    ['Never', rule('In'), 42, true],
    ['Always', rule('In'), 41, false],
    ['Always', rule('NotIn'), 42, false],
    ['Never', rule('NotIn'), 0, true],
  ])(
    'with pod policy %s, a container with %j that exits with %i is restarted: %s',
    (restartPolicy, own, code, expected) => {
      const container = { name: 'c', ...own };
      const spec = { restartPolicy, containers: [container] } as PodSpec;
      expect(shouldRestart(spec, container, code)).toBe(expected);
    },
  );

  it.each([
    ['init', 'Always', 0, false],
    ['init', 'Always', 1, true],
    ['init', 'Never', 1, false],
    ['sidecar', 'Never', 0, true],
  ])(
    'the %s container in a pod with policy %s is restarted after exit code %i: %s',
    (name, policy, code, expected) => {
      const { spec } = podWith({ [name]: 'waiting' }, policy) as Pod;
      expect(shouldRestart(spec, spec.initContainers![0]!, code)).toBe(expected);
    },
  );

  it.each<[Partial<Container>, string]>([
    [{ restartPolicy: 'Sometimes' }, 'restartPolicy: Unsupported value: "Sometimes"'],
    [{ restartPolicyRules: rule('In').restartPolicyRules! }, 'must specify restartPolicy'],
    [rule('Equals'), 'operator: Unsupported value: "Equals"'],
    [{ readinessProbe: {} }, 'may not be set for init containers without restartPolicy=Always'],
  ])('an init container with %j is invalid', (own, message) => {
    const errors = checkContainers([{ name: 'c', ...own }], 'spec.initContainers', new Set());
    expect(errors.map(({ field, text }) => `${field}: ${text}`).join()).toContain(message);
  });
});

describe('pod phase', () => {
  const phase = (containers: Containers, policy: string, isStopped: boolean): string => {
    const { spec, status } = podWith(containers, policy);
    const statuses = [...status.initContainerStatuses, ...status.containerStatuses];
    return phaseOf(spec as PodSpec, statuses, isStopped);
  };

  it.each<[Containers, string, string]>([
    [{ a: 'ready', b: 'waiting' }, 'Always', 'Pending'],
    [{ a: 'unready' }, 'Always', 'Running'],
    [{ a: 'exited 0' }, 'Always', 'Running'],
    [{ a: 'backoff 1' }, 'Always', 'Running'],
    [{ a: 'exited 0' }, 'OnFailure', 'Succeeded'],
    [{ a: 'exited 0', b: 'exited 1' }, 'OnFailure', 'Running'],
    [{ a: 'exited 0', b: 'exited 0' }, 'Never', 'Succeeded'],
    [{ a: 'exited 0', b: 'exited 1' }, 'Never', 'Failed'],
    [{ a: 'ready', b: 'exited 1' }, 'Never', 'Running'],
    [{ init: 'unready', a: 'waiting' }, 'Never', 'Pending'],
    [{ init: 'unready', a: 'exited 255' }, 'Always', 'Pending'],
    [{ init: 'backoff 1', a: 'waiting' }, 'Always', 'Pending'],
    [{ init: 'exited 1', a: 'waiting' }, 'Never', 'Failed'],
    [{ side: 'exited 1', a: 'waiting' }, 'Never', 'Pending'],
    [{ side: 'backoff 1', a: 'ready' }, 'Never', 'Running'],
    [{ side: 'ready', a: 'exited 0' }, 'Never', 'Running'],
    [{ side: 'exited 137', a: 'exited 0' }, 'Never', 'Succeeded'],
  ])('for the containers %j with restartPolicy %s is %s', (containers, policy, expected) => {
    expect(phase(containers, policy, false)).toBe(expected);
  });

  it.each([
    ['exited 0', 'Succeeded'],
    ['exited 137', 'Failed'],
  ])('of a deleted pod whose container %s is %s, even with restartPolicy Always', (a, expected) => {
    expect(phase({ a }, 'Always', true)).toBe(expected);
  });

  it.each<[Containers, boolean, string]>([
    [{ a: 'waiting', b: 'exited 0' }, true, 'ContainerStatusUnknown Completed'],
    [{ init1: 'waiting', init2: 'waiting', a: 'waiting' }, false, 'ContainerStatusUnknown - -'],
    [{ init1: 'exited 1', init2: 'waiting', a: 'waiting' }, false, 'Error - -'],
  ])(
    'when a pod with %j ends, only containers that were due to start are marked terminated',
    (all, isInit, expected) => {
      const final = withContainersEnded(podWith(all).status, isInit);
      const statuses = [...final.initContainerStatuses!, ...final.containerStatuses!];
      expect(statuses.map(({ state }) => state?.terminated?.reason ?? '-').join(' ')).toBe(
        expected,
      );
    },
  );
});

describe('pod conditions', () => {
  function condition(pod: Pod, type: string, phase = 'Running', previous: PodCondition[] = []) {
    const { containerStatuses = [], initContainerStatuses: initStatuses = [] } = pod.status!;
    const known = { containerStatuses, initStatuses, phase, isInitialized: phase !== 'Pending' };
    const facts = { pod, wallUs: 60 * SECOND } as PodStatusInputs;
    return conditionsOf(facts, known, previous).find((one) => one.type === type)!;
  }

  it.each<[Containers, string, string, string]>([
    [{ a: 'ready', b: 'ready' }, 'Running', 'Ready', 'True'],
    [{ init: 'exited 0', a: 'ready' }, 'Running', 'Ready', 'True'],
    [{ a: 'ready', b: 'unready' }, 'Running', 'Ready', 'False ContainersNotReady [b]'],
    [{ side: 'unready', a: 'ready' }, 'Running', 'Ready', 'False ContainersNotReady [side]'],
    [{ a: 'unready' }, 'Running', 'ContainersReady', 'False ContainersNotReady [a]'],
    [{ a: 'exited 0' }, 'Succeeded', 'Ready', 'False PodCompleted'],
    [{ a: 'exited 1' }, 'Failed', 'Ready', 'False PodFailed'],
    [{ a: 'exited 0' }, 'Succeeded', 'Initialized', 'True PodCompleted'],
    [{ a: 'waiting' }, 'Pending', 'PodReadyToStartContainers', 'False'],
    [
      { side1: 'unready', side2: 'starting' },
      'Pending',
      'Initialized',
      'False ContainersNotInitialized [side2]',
    ],
  ])(
    'for the containers %j in phase %s, the condition %s is %s',
    (containers, phase, type, expected) => {
      const { status, reason, message } = condition(podWith(containers) as Pod, type, phase);
      expect([status, reason, message?.replace(/.*: /, '')].join(' ').trim()).toBe(expected);
    },
  );

  it.each([
    [undefined, 'False'],
    ['False', 'False'],
    ['True', 'True'],
  ] as const)('a readiness gate with status %s sets Ready to %s', (status, expected) => {
    const pod = podWith({ a: 'ready' }) as Pod;
    pod.spec.readinessGates = [{ conditionType: 'gate' }];
    pod.status!.conditions = status ? [{ type: 'gate', status }] : [];
    expect(condition(pod, 'Ready').status).toBe(expected);
    expect(condition(pod, 'ContainersReady').status).toBe('True');
  });

  it.each([
    ['True', 0],
    ['False', 60],
  ] as const)(
    'when Ready is True and was %s before, its last transition time is %i s',
    (status, seconds) => {
      const previous = [{ type: 'Ready', status, lastTransitionTime: formatRfc3339(0) }];
      const ready = condition(podWith({ a: 'ready' }) as Pod, 'Ready', 'Running', previous);
      expect(ready.lastTransitionTime).toBe(formatRfc3339(seconds * SECOND));
    },
  );
});

describe('the READY, STATUS and RESTARTS columns, when each container has restarted once', () => {
  it.each<[Containers, string, string]>([
    [{ a: 'ready', b: 'unready' }, 'Initialized', '1/2 Running 2'],
    [{ side: 'ready', a: 'ready' }, 'Initialized', '2/2 Running 2'],
    [{ side: 'unready', a: 'ready' }, 'Initialized', '1/2 Running 2'],
    [{ side: 'starting', a: 'waiting' }, '', '0/2 Init:0/1 1'],
    [{ side: 'ready', init: 'unready', a: 'waiting' }, '', '1/2 Init:1/2 2'],
    [{ init: 'backoff 1', a: 'waiting' }, '', '0/1 Init:CrashLoopBackOff 1'],
    [{ init1: 'exited 1', init2: 'waiting', a: 'waiting' }, '', '0/1 Init:Error 1'],
    [{ init: 'exited 0', a: 'waiting' }, 'Initialized', '0/1 PodInitializing 1'],
    [{ side: 'backoff 1', a: 'ready' }, 'Initialized', '1/2 Init:CrashLoopBackOff 2'],
    [{ side: 'exited 137', a: 'exited 0' }, 'Initialized', '0/2 Completed 2'],
    [{ a: 'backoff 1', b: 'exited 1' }, 'Initialized', '0/2 CrashLoopBackOff 2'],
    [{ a: 'exited 0', b: 'exited 1' }, 'Initialized', '0/2 Error 2'],
    [{ a: 'exited 0', b: 'ready' }, 'Initialized', '1/2 NotReady 2'],
    [{ a: 'exited 0', b: 'ready' }, 'Ready', '1/2 Running 2'],
  ])('for the containers %j with the condition "%s" read %s', (containers, type, expected) => {
    const pod = podWith(containers) as Pod;
    const status = pod.status!;
    Object.assign(status, { phase: 'Running', conditions: [{ type, status: 'True' }] });
    for (const one of [...status.initContainerStatuses!, ...status.containerStatuses!]) {
      one.restartCount = 1;
    }
    expect(`${podReady(pod)} ${podStatusText(pod)} ${podRestarts(pod, 0)}`).toBe(expected);
  });

  it.each([
    ['Running', 'Terminating'],
    ['Succeeded', 'Completed'],
  ] as const)('show a deleted pod in phase %s as %s', (phase, expected) => {
    const pod = podWith({ a: 'exited 0' }) as Pod;
    pod.metadata.deletionTimestamp = formatRfc3339(0);
    pod.status!.phase = phase;
    expect(podStatusText(pod)).toBe(expected);
  });
});

describe('QoS class', () => {
  const both = { cpu: '1', memory: '1Gi' };

  it.each<[NonNullable<Container['resources']>[], string]>([
    [[{}], 'BestEffort'],
    [[{ requests: { cpu: '0' } }], 'BestEffort'],
    [[{ limits: { 'ephemeral-storage': '1Gi' } }], 'BestEffort'],
    [[{ requests: both }], 'Burstable'],
    [[{ limits: { memory: '1Gi' } }], 'Burstable'],
    [[{ requests: { ...both, cpu: '999m' }, limits: both }], 'Burstable'],
    [[{ requests: { ...both, cpu: '1000m' }, limits: both }], 'Guaranteed'],
    [[{ limits: both }, {}], 'Burstable'],
    [[{}, { limits: both }], 'Burstable'],
    [[{ limits: both }, { limits: both }], 'Guaranteed'],
  ])('for a main container and init containers with the resources %j is %s', (all, expected) => {
    const [main, ...initContainers] = all.map((resources) => ({ name: 'c', resources }));
    expect(qosClassOf({ containers: [main!], initContainers })).toBe(expected);
  });
});
