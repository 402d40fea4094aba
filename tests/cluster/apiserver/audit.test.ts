import { describe, expect, test } from 'vitest';
import { LOG_MAX } from '../../../labs/cluster/apiserver/audit/log-file.ts';
import { findRule, type Rule } from '../../../labs/cluster/apiserver/audit/policy.ts';
import { parsePolicy } from '../../../labs/cluster/apiserver/audit/read-policy.ts';
import { makeAttributes } from '../../../labs/cluster/apiserver/authorization/attributes.ts';
import { Traffic } from '../../../labs/cluster/apiserver/metrics/traffic.ts';
import { SECOND, sleep } from '../../../labs/cluster/kernel/index.ts';
import { auditedLab, extendedLab, inertLab, LOG, POLICY } from './audited-lab.ts';
import type { ApiLab } from './harness.ts';

const HEAD = 'apiVersion: audit.k8s.io/v1\nkind: Policy\n';
const METADATA = `${HEAD}omitStages: [RequestReceived]\nrules:\n- level: Metadata\n`;
const MAPS = '/api/v1/namespaces/default/configmaps';

function valueOf(lab: ApiLab, series: RegExp): number {
  const lines = lab.request('GET', '/metrics').body.split('\n');
  return Number(lines.find((line) => series.test(line))?.split(' ')[1]);
}

describe('the policy file', () => {
  test('may have CRLF line endings and a byte order mark', () => {
    const windows = `\ufeff${METADATA.replaceAll('\n', '\r\n')}`;
    expect(parsePolicy(windows, () => {})).toMatchObject({ rules: [{ level: 'Metadata' }] });
  });

  test('gets a warning for a misspelled field', () => {
    const warnings: string[] = [];
    parsePolicy(`${METADATA}  verb: [get]\n`, (text) => warnings.push(text));
    expect(warnings).toEqual([expect.stringContaining('unknown field "rules[0].verb"')]);
  });

  test('gets a warning for smart quotes in a name, which would never match', () => {
    const warnings: string[] = [];
    parsePolicy(`${METADATA}  users: [“alice”]\n`, (text) => warnings.push(text));
    expect(warnings).toEqual([expect.stringContaining('rules[0].users[0] has typographic quotes')]);
  });

  test.each<[Omit<Rule, 'level'>, boolean]>([
    [{ resources: [{ resources: ['pods'] }] }, false],
    [{ resources: [{ resources: ['pods/*'] }] }, true],
    [{ resources: [{ resources: ['*/log'] }] }, true],
    [{ resources: [{ group: 'apps' }] }, false],
    [{ resources: [{ group: '*' }] }, true],
    [{ namespaces: [''] }, false],
    [{ nonResourceURLs: ['*'] }, false],
    [{ users: ['bob'] }, false],
  ])('%j matches a request for pod logs: %s', (rule, isMatch) => {
    const asked = { verb: 'get', resource: 'pods', subresource: 'log', namespace: 'a' };
    const attributes = makeAttributes({ name: 'alice', groups: [] }, asked);
    const found = findRule({ rules: [{ level: 'Request', ...rule }] }, attributes);
    expect(found !== undefined).toBe(isMatch);
  });
});

test.each([
  ['--audit-policy-file=/etc', 'read /etc: is a directory'],
  ['--audit-log-path=/etc', 'ensureLogFile: open /etc: is a directory'],
  ['--audit-log-maxage=-1', "--audit-log-maxage -1 can't be a negative number"],
])('%s stops the server', (flag, error) => {
  const lab = extendedLab();
  lab.node.machine.files.write(POLICY, METADATA);
  lab.extraFlags = [`--audit-policy-file=${POLICY}`, `--audit-log-path=${LOG}`, flag];
  lab.startApiserver();
  lab.run(1);
  expect(lab.node.apiserver!.exit?.code).toBe(1);
  expect(lab.node.log.text).toContain(error);
});

test('before generation 4, there is no audit log and no /metrics', () => {
  const lab = inertLab('old');
  lab.node.machine.files.write(POLICY, 'nonsense');
  lab.extraFlags = [`--audit-policy-file=${POLICY}`, `--audit-log-path=${LOG}`];
  expect(lab.start().request('GET', '/metrics').status).toBe(501);
  expect(lab.node.log.text).toContain('does not model --audit-policy-file, --audit-log-path');
  expect(lab.node.machine.files.isFile(LOG)).toBe(false);
});

test('rotates the log, and removes backups that are too many or too old', () => {
  const lab = auditedLab(METADATA, '--audit-log-maxsize=1', '--audit-log-maxbackup=2');
  const { files } = lab.node.machine;
  const rotate = (): string[] => {
    files.append(LOG, `${'x'.repeat(LOG_MAX / 4 - files.size(LOG) - 10)}\n`);
    lab.request('GET', MAPS);
    return files.list('/var/log/audit')!;
  };
  files.write('/var/log/audit/audit-2025-01-01T00-00-00.000.log', '');
  const backup = expect.stringMatching(/^audit-2026-\d\d-\d\dT\d\d-\d\d-\d\d\.\d{3}\.log$/);
  expect(rotate()).toEqual([backup, 'audit.log']);
  rotate();
  expect(rotate()).toEqual([backup, backup, 'audit.log']);
  expect(JSON.parse(files.read(LOG)!)).toMatchObject({ verb: 'list' });
  expect(files.stat(LOG)!.mode).toBe(0o600);
  files.remove(LOG);
  lab.request('GET', MAPS);
  expect(files.stat(LOG)!.mode).toBe(0o600);
});

test("stays within the lab's limits for the log and for one event", () => {
  const lab = auditedLab(METADATA.replace('Metadata', 'RequestResponse'));
  const { files } = lab.node.machine;
  files.write(LOG, '{}\n'.repeat(LOG_MAX / 3));
  const body = { metadata: { name: 'big' }, data: { a: 'x'.repeat(300_000) } };
  lab.request('POST', MAPS, { body });
  expect(files.size(LOG)).toBeLessThan(LOG_MAX * 0.51);
  const lines = files.read(LOG)!.trim().split('\n');
  expect(lines[0]).toBe('{}');
  expect(JSON.parse(lines.at(-1)!).annotations['audit.k8s.io/truncated']).toBe('true');
});

test('logs and counts the requests that get a 429', () => {
  const lab = auditedLab(METADATA);
  const subjects = [{ kind: 'User', name: 'alice' }];
  const roleRef = { kind: 'ClusterRole', name: 'cluster-admin' };
  const body = { metadata: { name: 'alice' }, subjects, roleRef };
  lab.request('POST', '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', { body });
  lab.node.etcd!.signal('SIGSTOP');
  lab.as('alice', function* (client, process) {
    for (let at = 0; at < 450; at++) process.go(client.request('GET', `${MAPS}/a`));
    yield* sleep(SECOND / 2);
  });
  const events = lab.node.machine.files.read(LOG)!.split('\n');
  const rejected = events.filter((line) => line.includes('"code":429'));
  expect(rejected).toHaveLength(50);
  expect(JSON.parse(rejected[0]!)).not.toHaveProperty('annotations');
  lab.run(1);
  expect(valueOf(lab, /^apiserver_request_total.code="429"/)).toBe(50);
  expect(valueOf(lab, /^apiserver_current_inflight_requests.*readOnly/)).toBe(400);
  lab.run(5);
  expect(lab.view(lab.node)!.traffic!.reduce((sum, one) => sum + one.rejected, 0)).toBe(50);
});

describe('/metrics', () => {
  test('counts from the first scrape, and says so', () => {
    const lab = extendedLab().start();
    expect(lab.view(lab.node)).not.toHaveProperty('traffic');
    const { body } = lab.request('GET', '/metrics');
    expect(body).toMatch(/^# This lab has a subset .* after 2026-11-02T08:00:0\dZ/);
    expect(body).not.toContain('apiserver_request_total');
    const started = valueOf(lab, /^process_start_time_seconds/);
    expect(started).toBeCloseTo(Date.parse('2026-11-02T08:00:00Z') / 1_000, -1);
    lab.request('GET', MAPS);
    expect(valueOf(lab, /^apiserver_request_total.*"LIST"/)).toBe(1);
  });

  test('multiplies the size of a list by the list scale', () => {
    const lab = extendedLab({ listScale: 100 }).start();
    lab.request('POST', MAPS, {
      body: { metadata: { name: 'a' }, data: { a: 'x'.repeat(9_000) } },
    });
    const { length } = lab.request('GET', '/api/v1/configmaps').body;
    const size = valueOf(lab, /^apiserver_response_sizes_sum.*"LIST"/);
    expect(size / length).toBeCloseTo(100, -1);
  });
});

test('traffic has a sample for each period, including idle ones', () => {
  const traffic = new Traffic(0);
  for (const ms of [9, 1, 2]) traffic.add(SECOND, ms * 1_000, ms === 1);
  expect(traffic.samples(11 * SECOND)).toEqual([
    { endUs: 5 * SECOND, requests: 3, rejected: 1, medianMs: 2, slowestMs: 9 },
    { endUs: 10 * SECOND, requests: 0, rejected: 0, medianMs: 0, slowestMs: 0 },
  ]);
  const later = traffic.samples(1_001 * SECOND).map(({ endUs }) => endUs / SECOND);
  expect([later.length, later[0], later.at(-1)]).toEqual([60, 705, 1_000]);
});
