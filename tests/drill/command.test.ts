// The inputs and the verdict of `quorate drill`. tests/markdown/command.full.test.ts runs it whole.
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { DEFAULT_DESIGN, moveHost, spread, type Design } from '../../labs/designer/design.ts';
import { formatReport } from '../../labs/designer/report/index.ts';
import type { Drill } from '../../labs/designer/results.ts';
import type { Workloads } from '../../labs/designer/workloads.ts';
import { readDesign } from '../../labs/drill/command/cluster-option.ts';
import { readWorkloads } from '../../labs/drill/command/manifest-files.ts';
import {
  checkZones,
  explainFailure,
  readOptions,
  type Options,
} from '../../labs/drill/command/options.ts';
import { NO_DAMAGE } from '../designer/fake-drill.ts';

const folder = fs.mkdtempSync(join(tmpdir(), 'quorate-drill-'));
afterAll(() => fs.rmSync(folder, { recursive: true }));

function write(name: string, text: string): string {
  const path = join(folder, name);
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.writeFileSync(path, text);
  return path;
}

const optionsOf = (...args: string[]): Options => readOptions(args, 'quorate drill') as Options;
const design = (value?: string): Design => readDesign(value, vi.fn());
const read = (...paths: string[]): Promise<Workloads | undefined> =>
  readWorkloads(optionsOf(...paths), vi.fn());

test.each([
  [['--fail-on', 'node'], 'Invalid --fail-on "node". Use one of: host, zone, maintenance.'],
  [['--accept', 'host:room, shop/web'], 'Invalid --accept "shop/web"'],
  [['-o', 'yaml'], 'Invalid --output "yaml"'],
  [['--clutser', 'a'], "Unknown option '--clutser'.\nRun `quorate drill --help`"],
  [['a.yaml', '--no-manifests'], "conflicts with 'a.yaml'"],
])('%j is a usage error', (args, message) => {
  expect(() => optionsOf(...args)).toThrow(message);
});

test('--cluster takes a name, a file or a URL', () => {
  const block = 'cluster:\n  controlPlanes: 5\n  # Two for now\n  workers: 2\n';
  for (const value of [
    'stacked-5-2',
    'playground/stacked-5-2',
    write('cluster.yaml', block.replaceAll('\n', '\r\n')),
    write('lab.md', `---\ntitle: A\n${block}---\n\n# Text\n`),
    'https://learn.example/k8s/designer/?controlPlanes=5&workers=2#results',
  ]) {
    expect(design(value)).toEqual({ ...DEFAULT_DESIGN, controlPlanes: 5, etcdMembers: 5 });
  }
  expect(design()).toEqual(spread({ ...DEFAULT_DESIGN, workers: 6, loadBalancers: 2 }, 3));
  const report = write('report.md', formatReport({ design: design(), results: [] }));
  expect(design(report)).toEqual(design());
});

test.each([
  ['stacked-9-2', '`cluster` can’t be `stacked-9-2`'],
  ['etcd-1', 'needs a control plane'],
  ['missing.yaml', 'missing.yaml: There is no such file.'],
  [write('none.yaml', 'workers: 3'), 'none.yaml:1: No line starts with `cluster:`.'],
  [write('flat.yaml', 'cluster:\n  zones: 3\nworkers: 3'), 'flat.yaml:3: Indent `workers`'],
  [write('big.yaml', '# Ours\ncluster:\n  workers: 99'), 'big.yaml:3: `workers` must be'],
  ['https://learn.example/designer/?workers=99', 'Invalid --cluster URL.'],
  ['https://learn.example/playground/', 'only URLs of the designer'],
])('invalid --cluster %# is explained', (value, message) => {
  expect(() => design(value)).toThrow(message);
});

test('a folder is read with its subfolders, but not its hidden or other files', async () => {
  const job = (name: string): string =>
    JSON.stringify({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name } });
  for (const name of ['a.YML', 'b/c.json', '.github/d.yaml', 'e.txt'])
    write(`k8s/${name}`, job(name));
  fs.symlinkSync(join(folder, 'k8s'), join(folder, 'k8s/loop'), 'junction');
  expect(await read(join(folder, 'k8s'))).toMatchObject({
    unjudged: [{ what: 'Job default/a.YML' }, { what: 'Job default/b/c.json' }],
    warnings: [],
  });
  await expect(read(dirname(write('text/a.txt', '')))).rejects.toThrow('has no .yaml');
  await expect(read('missing.yaml')).rejects.toThrow(/^missing\.yaml: There is no such file\.$/);
});

test('--fail-on refuses to pass without workloads, unless it’s told to', async () => {
  const service = write('service.yaml', 'apiVersion: v1\nkind: Service\nmetadata: {name: a}');
  await expect(read(service, '--fail-on=host')).rejects.toThrow('no workloads');
  expect(await read(service)).toMatchObject({ names: [] });
  vi.spyOn(process, 'stdin', 'get').mockReturnValue({ isTTY: true } as typeof process.stdin);
  onTestFinished(() => void vi.restoreAllMocks());
  await expect(read('--fail-on=host')).rejects.toThrow('needs manifests');
  expect([await read(), await read('--fail-on=host', '--no-manifests')]).toEqual([
    undefined,
    undefined,
  ]);
});

const down = { verdict: 'down', seconds: 0 } as const;
const drill: Drill = {
  design: spread(DEFAULT_DESIGN, 1),
  results: [
    {
      failure: { id: 'zone/zone-a', title: 'Lose zone-a', kind: 'zone', zone: 'zone-a' },
      lost: [],
      damage: NO_DAMAGE,
      reads: down,
      writes: down,
      why: '',
      workloads: [],
      blockedDrains: [],
      commands: [],
      baseline: { judged: [], unjudged: [{ what: 'Deployment shop/gpu', why: '' }] },
    },
  ],
};

test.each([
  ['', undefined],
  ['--fail-on host', 'Deployment shop/gpu wasn’t judged'],
  ['--fail-on host --allow-unjudged Job,Deployment/shop/web', 'wasn’t judged'],
  ['--fail-on host --allow-unjudged Job,deployment', undefined],
  ['--fail-on host --allow-unjudged Deployment/shop/gpu', undefined],
  ['--fail-on zone --allow-unjudged Deployment', 'The API goes down if zone-a fails'],
  ['--fail-on maintenance --allow-unjudged Deployment', 'The API goes down if zone-a fails'],
])('"%s" fails with: %s', (line, reason) => {
  const options = optionsOf(...line.split(' ').filter(Boolean));
  expect(explainFailure(drill, options)).toEqual(reason && expect.stringContaining(reason));
});

test.each([
  ['zone', DEFAULT_DESIGN, 'this one has none'],
  ['zone', moveHost(spread(DEFAULT_DESIGN, 3), 'worker-2', undefined), 'a zone for worker-2.'],
  ['maintenance', moveHost(spread(DEFAULT_DESIGN, 3), 'cp-1', undefined), 'a zone for cp-1.'],
])('--fail-on %s refuses hosts that no zone failure would touch (%#)', (level, one, message) => {
  expect(() => checkZones(one, optionsOf('--fail-on', level), true)).toThrow(message);
  expect(() => checkZones(one, optionsOf('--fail-on', 'host'), true)).not.toThrow();
});
