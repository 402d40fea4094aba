import { beforeAll, describe, expect, it } from 'vitest';
import type { Job, Status } from '../../../labs/cluster/api/index.ts';
import { ApiLab } from './harness.ts';

const jobs = '/apis/batch/v1/namespaces/default/jobs';
const podSpec = { restartPolicy: 'Never', containers: [{ name: 'c', image: 'pi' }] };

let lab: ApiLab;
beforeAll(() => {
  lab = new ApiLab('job rules').start();
});

function create(name: string, spec: object = {}, template: object = {}): Job & Status {
  const body = { metadata: { name }, spec: { template: { spec: podSpec, ...template }, ...spec } };
  return JSON.parse(lab.request('POST', jobs, { body }).body) as Job & Status;
}

/** Patches a Job's spec and returns the error message, or '' on success. */
function change(name: string, spec: object): string {
  const contentType = 'application/merge-patch+json';
  const { body } = lab.request('PATCH', `${jobs}/${name}`, { body: { spec }, contentType });
  return (JSON.parse(body) as Status).message ?? '';
}

describe('Job defaulting and validation', () => {
  it('sets defaults, and generates the selector and pod labels', () => {
    const { metadata, spec } = create('plain');
    const { uid = '' } = metadata;
    expect(spec).toMatchObject({ completions: 1, parallelism: 1, backoffLimit: 6, suspend: false });
    expect(spec.selector).toEqual({ matchLabels: { 'batch.kubernetes.io/controller-uid': uid } });
    expect(spec.template.metadata?.labels).toMatchObject({ 'job-name': 'plain' });
    expect(metadata.labels).toEqual(spec.template.metadata?.labels);
    expect(create('any', { parallelism: 2 }).spec.completions).toBeUndefined();
  });

  it.each([
    [
      { template: { spec: { ...podSpec, restartPolicy: 'Always' } } },
      'spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"',
    ],
    [
      { completions: -1 },
      'spec.completions: Invalid value: -1: must be greater than or equal to 0',
    ],
    [
      { completionMode: 'Indexed', parallelism: 1 },
      'spec.completions: Required value: when completion mode is Indexed',
    ],
    [{ completionMode: 'x' }, 'spec.completionMode: Unsupported value: "x": supported values: '],
    [
      { manualSelector: true },
      '[spec.selector: Required value, spec.template.metadata.labels: Invalid value',
    ],
  ])('rejects a Job with the spec %j', (spec, text) => {
    const { message } = create('bad', spec);
    expect(message).toContain(`Job.batch "bad" is invalid: ${text}`);
  });

  it('rejects another Job’s job-name label, and a name over 63 bytes', () => {
    const { message } = create('mine', {}, { metadata: { labels: { 'job-name': 'other' } } });
    expect(message).toContain('spec.template.metadata.labels[job-name]: Invalid value');
    expect(message).toContain("must be 'mine'");
    expect(create('x'.repeat(64)).message).toContain('must be no more than 63 bytes');
  });

  it('keeps the template immutable, except a suspended Job’s nodeSelector', () => {
    create('kept');
    const containers = [{ name: 'c', image: 'other' }];
    expect(change('kept', { completions: 2 })).toContain(
      'spec.completions: Invalid value: 2: field',
    );
    expect(change('kept', { template: { spec: { containers } } })).toContain('field is immutable');
    expect(change('kept', { parallelism: 3, backoffLimit: 1 })).toBe('');
    create('rests', { suspend: true });
    expect(change('rests', { template: { spec: { nodeSelector: { a: 'b' } } } })).toBe('');
    expect(change('rests', { template: { spec: { containers } } })).toContain('is immutable');
  });

  it('lets an Indexed Job change completions only together with parallelism', () => {
    create('parts', { completionMode: 'Indexed', completions: 2, parallelism: 2 });
    const why = 'can only be modified in tandem with spec.parallelism';
    expect(change('parts', { completions: 3 })).toContain(why);
    expect(change('parts', { completions: 3, parallelism: 3 })).toBe('');
  });

  it('validates a CronJob’s job template, schedule and name', () => {
    const make = (name: string, restartPolicy: string, more: object = {}): string => {
      const template = { spec: { ...podSpec, restartPolicy } };
      const spec = { schedule: '@daily', jobTemplate: { spec: { template } }, ...more };
      const path = '/apis/batch/v1/namespaces/default/cronjobs';
      const { body } = lab.request('POST', path, { body: { metadata: { name }, spec } });
      return (JSON.parse(body) as Status).message ?? '';
    };
    expect(make('daily', 'Never')).toBe('');
    const at = 'spec.jobTemplate.spec.template.spec.restartPolicy';
    expect(make('bad', 'Always')).toContain(`${at}: Required value`);
    expect(make('bad', 'Never', { schedule: '61 * * * *' })).toContain('above maximum (59)');
    expect(make('x'.repeat(53), 'Never')).toContain('must be no more than 52 characters');
  });
});
