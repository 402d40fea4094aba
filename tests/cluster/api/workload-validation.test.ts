import { describe, expect, it } from 'vitest';
import {
  configMapKind,
  copyOf,
  cronJobKind,
  daemonSetKind,
  deploymentKind,
  encodeBase64,
  podKind,
  type DaemonSet,
  type KubeObject,
  type Pod,
} from '../../../labs/cluster/api/index.ts';
import type { FieldError, KindRules } from '../../../labs/cluster/api/index.ts';
import { checkCronJob } from '../../../labs/cluster/api/kinds/cron-job-validation.ts';
import { checkAnnotations } from '../../../labs/cluster/api/meta-rule.ts';
import { isDnsLabel, isDnsSubdomain, isLabelValue } from '../../../labs/cluster/api/name-rule.ts';
import { kindRules } from '../../../labs/cluster/api/rules/stateful-set.ts';
import { checkSize } from '../../../labs/cluster/apiserver/handlers/decode.ts';

function withDefaults<T extends KubeObject>(kind: KindRules<T>, fields: object): T {
  const object = copyOf({ metadata: { name: 'a' }, ...fields }) as T;
  kind.setDefaults!(object);
  return object;
}

const format = (errors: FieldError[]): string[] =>
  errors.map(({ field, text }) => `${field}: ${text}`);
const errorsOf = <T extends KubeObject>(kind: KindRules<T>, fields: object): string[] =>
  format(kind.validate!(withDefaults(kind, fields)));
const podSpec = (container: object = {}, spec: object = {}): object => ({
  containers: [{ name: 'c', image: 'nginx', ...container }],
  ...spec,
});
const workload = (spec: object, pod = podSpec()): object => ({
  spec: {
    selector: { matchLabels: { a: 'b' } },
    template: { metadata: { labels: { a: 'b' } }, spec: pod },
    ...spec,
  },
});
const containing = (text: string): unknown => expect.stringContaining(text);

describe('pods and templates', () => {
  const onHost = (port: object): object =>
    podSpec({ ports: [port], resources: { limits: { cpu: '1' } } }, { hostNetwork: true });

  it('only a pod gets enableServiceLinks, host ports and requests by default', () => {
    const spec = onHost({ containerPort: 53 });
    const defaultsOf = ({ containers: [first], enableServiceLinks }: Pod['spec']): unknown[] => [
      enableServiceLinks,
      first!.ports![0]!.hostPort,
      first!.resources!.requests,
    ];
    const set = withDefaults<DaemonSet>(daemonSetKind, workload({}, spec));
    expect(defaultsOf(set.spec.template.spec)).toEqual([undefined, undefined, undefined]);
    expect(defaultsOf(withDefaults<Pod>(podKind, { spec }).spec)).toEqual([true, 53, { cpu: '1' }]);
  });

  it('a template on the host network may omit a host port, but not change it', () => {
    expect(errorsOf(deploymentKind, workload({}, onHost({ containerPort: 53 })))).toEqual([]);
    const moved = workload({}, onHost({ containerPort: 53, hostPort: 54 }));
    expect(errorsOf(deploymentKind, moved)).toEqual([containing('54: must match `containerPort`')]);
  });

  it.each([
    [podSpec({ image: ' nginx' }), 'must not have leading or trailing whitespace'],
    [podSpec({}, { nodeName: 'n', schedulingGates: [{ name: 'g' }] }), 'until all schedulingGates'],
  ])('%j is invalid only in a pod', (spec, why) => {
    expect(errorsOf(podKind, { spec })).toEqual([containing(why)]);
    expect(errorsOf(deploymentKind, workload({}, spec))).toEqual([]);
  });

  it('an empty string or zero gets the default', () => {
    const readinessProbe = { tcpSocket: { port: 80 }, periodSeconds: 0 };
    const spec = podSpec({ imagePullPolicy: '', readinessProbe });
    expect(withDefaults<Pod>(podKind, { spec }).spec.containers[0]).toMatchObject({
      imagePullPolicy: 'Always',
      readinessProbe: { periodSeconds: 10 },
    });
  });
});

describe('workloads', () => {
  const rolling = (rollingUpdate: object): object => ({ updateStrategy: { rollingUpdate } });

  it.each<[spec: object, ...errors: string[]]>([
    [rolling({ maxSurge: 1 }), 'maxSurge: Invalid value: 1: may not be set when maxUnavailable'],
    [rolling({ maxSurge: '10%', maxUnavailable: '0%' })],
    [rolling({ maxUnavailable: 0 }), 'Required value: cannot be 0 when maxSurge is 0'],
    [rolling({ maxUnavailable: 0, maxSurge: '101%' }), 'must not be greater than 100%'],
    [rolling({ maxUnavailable: -1 }), 'must be greater than or equal to 0'],
    [{ updateStrategy: { type: 'OnDelete', rollingUpdate: { maxSurge: 1 } } }],
    [
      { updateStrategy: { type: 'Recreate' } },
      'spec.updateStrategy: Unsupported value: {"Type":"Recreate","RollingUpdate":null}',
    ],
    [{ minReadySeconds: -1, revisionHistoryLimit: -1 }, 'minReady', 'revisionHistory'],
    [{ selector: {} }, 'empty selector is invalid for daemonset'],
  ])('a DaemonSet with %j', (spec, ...errors) => {
    expect(errorsOf(daemonSetKind, workload(spec))).toEqual(errors.map(containing));
  });

  it.each<[spec: object, ...errors: string[]]>([
    [{ strategy: { rollingUpdate: { maxSurge: '200%' } } }],
    [{ strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: '0%' } } }, 'may not be 0 when'],
    [{ strategy: { type: 'OnDelete' } }, 'spec.strategy: Unsupported value: {"Type":"OnDelete"'],
    [
      { selector: { matchExpressions: [{ key: 'a', operator: 'NotIn' }] } },
      'spec.selector.matchExpressions[0].values: Required value',
      'invalid label selector',
    ],
  ])('a Deployment with %j', (spec, ...errors) => {
    expect(errorsOf(deploymentKind, workload(spec))).toEqual(errors.map(containing));
  });

  it('a StatefulSet’s strategy is printed with Go’s field names', () => {
    const updateStrategy = { type: 'OnDelete', rollingUpdate: { partition: 1 } };
    expect(errorsOf(kindRules.StatefulSet, workload({ updateStrategy }))).toEqual([
      containing('{"Partition":1,"MaxUnavailable":null}: only allowed for updateStrategy'),
    ]);
  });

  const template = { spec: podSpec({}, { restartPolicy: 'Never' }) };

  it.each<[spec: object, ...errors: string[]]>([
    [{ timeZone: 'Canada/Eastern' }],
    [{ timeZone: 'America/Argentina/Salta' }],
    [{ timeZone: 'Japan' }],
    [{ timeZone: 'Europe/Munich' }, 'unknown time zone Europe/Munich'],
    [{ timeZone: 'Local' }, 'must be an explicit time zone'],
    [{ timeZone: 'local' }, 'must be an explicit time zone', 'unknown time zone local'],
    [{ timeZone: '', schedule: '' }, 'spec.schedule: Required', 'must be nil or non-empty'],
    [{ schedule: 'TZ=UTC @daily' }, 'cannot use TZ'],
    [{ schedule: 'TZ=Mars @daily' }, 'provided bad location Mars', 'cannot use TZ'],
    [
      { jobTemplate: { spec: { template, selector: {}, manualSelector: true } } },
      '`selector` will be auto-generated',
      'manualSelector: Unsupported value: true',
    ],
  ])('a CronJob with %j', (fields, ...errors) => {
    const spec = { schedule: '@daily', jobTemplate: { spec: { template } }, ...fields };
    const found = checkCronJob(withDefaults(cronJobKind, { spec }));
    expect(format(found)).toEqual(errors.map(containing));
  });
});

describe('size limits', () => {
  const half = 524_288;

  it('a ConfigMap counts UTF-8 bytes, and binary data after decoding', () => {
    const tooLong = ['[]: Too long: may not be more than 1048576 bytes'];
    const count = (fields: object): string[] => errorsOf(configMapKind, fields);
    expect(count({ data: { a: 'é'.repeat(half) } })).toEqual([]);
    expect(count({ data: { a: 'é'.repeat(half), b: 'x' } })).toEqual(tooLong);
    const binaryData = { a: encodeBase64('xx'.repeat(half)) };
    expect(count({ binaryData })).toEqual([]);
    expect(count({ binaryData, data: { b: 'x' } })).toEqual(tooLong);
  });

  it('annotations and request bodies count bytes', () => {
    expect(checkAnnotations({ ab: 'é'.repeat(131_071) }, 'at')).toEqual([]);
    expect(checkAnnotations({ ab: 'é'.repeat(131_072) }, 'at')).toHaveLength(1);
    expect(checkSize('€'.repeat(2 * half))).toBeUndefined();
    expect(checkSize(`${'€'.repeat(2 * half)}x`)).toMatchObject({ code: 413 });
  });

  it('names are said to have characters, and labels bytes', () => {
    expect(isDnsSubdomain('x'.repeat(254))).toEqual(['must be no more than 253 characters']);
    expect(isLabelValue('é'.repeat(32))[0]).toBe('must be no more than 63 bytes');
    expect(isDnsLabel('a.b')).toEqual(['must not contain dots']);
  });
});
