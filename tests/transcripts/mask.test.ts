import { expect, test } from 'vitest';
import { withMasks } from './mask.ts';
import { render } from './script.ts';

function mask(...lines: string[]): readonly string[] {
  return withMasks(() => lines)('$ command');
}

test.each([
  ['"ts":"2026-11-02T08:00:06.522669Z"', '"ts":"<time>"'],
  ['Started:      Mon, 02 Nov 2026 08:00:27 +0000', 'Started:      <time>'],
  ['10.0.0.5 - - [02/Nov/2026:08:00:26 +0000] "GET /"', '10.0.0.5 - - [<time>] "GET /"'],
  ['since Mon 2026-11-02 08:00:02 UTC; 59ms ago', 'since <time>; <age> ago'],
  ['Nov 02 08:00:26 lb haproxy[411]: up', '<time> lb haproxy[<pid1>]: up'],
  ['E1102 08:00:29.683441     304 a.go:4] b', 'E<time>   <pid1> a.go:4] b'],
  ['48s (x3 over 2m9s)   Warning', '<age> (x3 over <age>)   Warning'],
  ['proposal: took = 562µs', 'proposal: took = <latency>'],
  ['cp-1_f1d06018-e46e-4913-8e3c-4c068a7c1bbf', 'cp-1_<uid1>'],
  ['  resourceVersion: "512"', '  resourceVersion: "<rv1>"'],
  ['10.244.2.5:8080 behind 10.96.215.62', '<ip1>:8080 behind <ip2>'],
  [`containerd://${'4b'.repeat(32)}`, 'containerd://<container1>'],
  ['etcd-endpoints://0x201192fa46/etcd-3', 'etcd-endpoints://<random>/etcd-3'],
  ['pod/shop-679786b6f9-f4pvq', 'pod/shop-<hash1>-<id1>'],
])('masks the varying values in %s', (line, masked) => {
  expect(mask(line)).toEqual([masked]);
});

test.each([
  'etcd-1: leader@2 commit 422',
  '10.0.0.31 10.96.0.1 10.96.0.10 10.244.2.0/24',
  '… 7.0 s',
  'real\t0m34.001s',
  'will retry after 5s',
  'Termination Grace Period:  30s',
  'etcd-2 systemd[1]: Started',
  'kube-proxy web-https',
  `busybox@sha256:${'da'.repeat(32)}`,
  '| a |  b |    c | ',
])('leaves %s unmasked', (line) => {
  expect(mask(line)).toEqual([line]);
});

test('a masked value keeps its placeholder number for the whole transcript', () => {
  const run = withMasks((line) => [line.slice(2)]);
  const names = ['web-f4pvq', 'web-qbg2d', 'web-f4pvq'].flatMap((name) => run(`$ ${name}`));
  expect(names).toEqual(['web-<id1>', 'web-<id2>', 'web-<id1>']);
});

test("column widths don't depend on the masked values", () => {
  const masked = [
    'NAME   IP      AGE     NODE',
    'a      <ip1>   <age>   w',
    'b              <age>   w',
  ];
  expect(
    mask(
      'NAME   IP           AGE   NODE',
      'a      10.244.1.9   9s    w',
      'b                   1s    w',
    ),
  ).toEqual(masked);
  expect(
    mask(
      'NAME   IP            AGE     NODE',
      'a      10.244.1.10   2m11s   w',
      'b                    99s     w',
    ),
  ).toEqual(masked);
});

test('a transcript survives a change in timing, but not a change in behaviour', () => {
  const transcript = '$ kubectl get pods\nweb-<id1>   Running   0   <age>';
  const replay = (row: string): string =>
    render(
      transcript,
      withMasks(() => [row]),
    );
  expect(replay('web-f4pvq   Running   0   3s')).toBe(transcript);
  expect(replay('web-qbg2d   Running   0   2m4s')).toBe(transcript);
  expect(replay('web-f4pvq   Pending   0   3s')).not.toBe(transcript);
  expect(replay('web-f4pvq   Running   1   3s')).not.toBe(transcript);
});

test('`! unmask` shows values until `! mask`', () => {
  const run = withMasks(() => ['web-f4pvq   3s']);
  const after = (line: string): string[] => [...run(line), ...run('$ command')];
  expect(after('! unmask age')).toEqual(['web-<id1>   3s']);
  expect(after('! unmask')).toEqual(['web-f4pvq   3s']);
  expect(after('! mask')).toEqual(['web-<id1>   <age>']);
  expect(() => run('! unmask ages')).toThrow('with any of: time, age');
});
