// Runs the package's command on the example files, from a folder outside the checkout.
import { spawn, spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { dist } from '../../scripts/build/built-site.mjs';
import { bundleLab } from '../../scripts/build/plugins/lab-program.mjs';
import { AS_TERMINAL } from '../host/as-terminal.ts';
import { fence, frontmatter } from './lab-files.ts';

const TIMEOUT_MS = 300_000;
const folder = fs.mkdtempSync(join(tmpdir(), 'quorate-markdown-'));
const options = { cwd: folder, env: { ...process.env, INIT_CWD: folder } };
const command = join(folder, 'package/command/quorate.mjs');

beforeAll(async () => {
  fs.cpSync('command', join(folder, 'package/command'), { recursive: true });
  fs.cpSync('tests/markdown/examples', folder, { recursive: true });
  fs.mkdirSync(join(folder, 'package/packed'));
  fs.writeFileSync(join(folder, 'package/packed/lab.mjs'), await bundleLab('node'));
  fs.writeFileSync(join(folder, 'package/packed/reader.mjs'), await bundleLab('node', 'reader'));
}, TIMEOUT_MS);

afterAll(() => fs.rmSync(folder, { recursive: true }));

function quorate(...args: string[]): SpawnSyncReturns<string> {
  return spawnSync(process.execPath, [command, ...args], { ...options, encoding: 'utf8' });
}

test('the examples, the templates and the manual’s lab pass', { timeout: TIMEOUT_MS }, () => {
  expect(quorate('new').stdout).toContain('Created lab.md');
  expect(quorate('new', 'incident', 'outage').stdout).toContain('Created outage.md');
  const manual = fs.readFileSync('docs/markdown-labs.md', 'utf8');
  fs.writeFileSync(join(folder, 'manual.md'), /^````markdown\n(.*?)^````/ms.exec(manual)![1]!);
  const files = fs.readdirSync(folder).filter((name) => name.endsWith('.md'));
  const { status, stdout } = quorate('test', ...files);
  expect(stdout).toMatch(/\n7 passed, 0 failed\n$/);
  expect(status).toBe(0);
});

test('a failure names the file and line, and the other files are still tested', () => {
  const blocks = [fence('sh', 'ls no', 'helm'), fence('sh skip', 'top')];
  const text = [frontmatter('cluster: etcd-1'), ...blocks].join('\n');
  fs.writeFileSync(join(folder, 'bad.markdown'), text);
  const { status, stdout } = quorate('test', 'missing.md', 'bad.markdown');
  expect(stdout).toContain('\nmissing.md: There is no such file.\n');
  expect(stdout).toContain('\nbad.markdown:5: `ls no` exited with code 2.\n    ls: cannot access');
  expect(stdout).toContain('\nbad.markdown:6: `helm` exited with code 127.');
  expect(stdout).toContain('\nbad.markdown:8: note: ');
  expect(stdout).toMatch(/0 of 2 commands passed.*\n.*quorate adapt bad.markdown\n/);
  expect(stdout).toMatch(/adapt bad.markdown\n\n0 passed, 2 f/);
  expect(status).toBe(1);
  expect(quorate('test').status).toBe(2);
});

test(
  'in a clone, test:lab takes Markdown files, and labs without steps',
  () => {
    const file = join(folder, 'clone.md');
    fs.writeFileSync(file, `${frontmatter('cluster: etcd-1')}\n${fence('sh', 'etcdctl put a b')}`);
    for (const lab of [file, 'playground/etcd-1']) {
      const { stdout } = spawnSync(process.execPath, ['scripts/test/test-lab.mjs', lab]);
      expect(String(stdout)).toMatch(/^[1-9]\d* passed, 0 failed$/m);
    }
  },
  TIMEOUT_MS,
);

test('a new file can be linked to and exported', () => {
  for (const file of ['lab/index.html', 'pages.json']) {
    fs.cpSync(dist + file, join(folder, 'package/packed/site', file));
  }
  const { stdout } = quorate('new', 'ours/a.markdown');
  expect(stdout).toMatch(/test ours\/a\.markdown [^]*link ours\/a\.markdown [^]*--labs ours /);
  expect(quorate('link', 'ours/a.markdown').stdout).toMatch(
    /^http:\/\/127\.0\.0\.1:4321\/lab\/#md=\S+\n$/,
  );
  expect(quorate('link', 'ours/a.markdown', '--site', 'learn.example').status).toBe(2);

  expect(quorate('new', 'path').stdout).toMatch(/^Created path\.md[^]*link path\.md/);
  expect(quorate('link', 'path.md').stdout).toContain('4321/page/#md=');
  fs.mkdirSync(join(folder, 'strict'));
  fs.writeFileSync(join(folder, 'strict/lab.md'), '---\ncluster: etcd-3\n---\n```sh\ntrue\n```');
  fs.writeFileSync(join(folder, 'strict/path.md'), '- [a](lab.md)\n- [b](/strat/)');
  expect(quorate('test', 'strict')).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/path\.md:2: .*mean `\/start\/`[^]*1 passed, 1 failed/),
  });

  fs.writeFileSync(join(folder, 'ours.json'), '{ "chapters": "Runbooks" }');
  const exported = quorate('export', 'out', '--labs=ours', '--base=/k8s', '--settings=ours.json');
  expect(exported).toMatchObject({ stderr: '', stdout: expect.stringContaining('/k8s/labs/a/') });
  expect(fs.readFileSync(join(folder, 'out/labs/a/index.html'), 'utf8')).toContain('>Runbooks<');
});

test('quorate drill judges piped manifests', { timeout: TIMEOUT_MS }, () => {
  const drill = (input: string, ...flags: string[]): SpawnSyncReturns<string> => {
    const args = [command, 'drill', '--cluster=stacked-1-0', '--fail-on=host', ...flags];
    return spawnSync(process.execPath, args, { ...options, input, encoding: 'utf8' });
  };
  const spec = { containers: [{ name: 'web', image: 'web' }], nodeName: 'cp-1' };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web', namespace: 'shop' }, spec };
  const { status, stderr, stdout } = drill(JSON.stringify(pod), '--output=json');
  expect(stderr).toMatch(/^The drill fails --fail-on host:\n[^]*Pod shop\/web goes down/);
  expect(JSON.parse(stdout)).toMatchObject({
    finished: true,
    failures: [{ id: 'host/balancer' }, { id: 'host/cp-1', writes: { verdict: 'down' } }],
    workloads: [{ workload: 'Pod shop/web', nodes: ['cp-1'] }],
  });
  expect(status).toBe(1);
  // This is what a pipe delivers when `helm template` fails.
  expect(drill('')).toMatchObject({ status: 2, stderr: expect.stringContaining('No manifests') });
});

test('quorate new never overwrites a file', () => {
  const before = fs.readFileSync(join(folder, 'lost-quorum.md'), 'utf8');
  expect(quorate('new', 'lost-quorum.md')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('already exists'),
  });
  expect(fs.readFileSync(join(folder, 'lost-quorum.md'), 'utf8')).toBe(before);
});

test('an incident can be played in a terminal', { timeout: TIMEOUT_MS }, async () => {
  const child = spawn(
    process.execPath,
    [...AS_TERMINAL, command, 'lab', 'checkout-down.md'],
    options,
  );
  onTestFinished(() => void child.kill());
  let screen = '';
  child.stdout.on('data', (data: Buffer) => (screen += data.toString()));
  const type = (keys: string, answer: RegExp, timeoutMs = TIMEOUT_MS): Promise<void> => {
    child.stdin.write(keys.replaceAll('\n', '\r'));
    return vi.waitFor(() => expect(screen).toMatch(answer), timeoutMs);
  };
  await type('', /nothing answers on port 30090[^]*Step 1 of 1/);
  await type('\u001dcheck\n', /Not yet\. Port 30090 still doesn't answer/);
  expect(screen).not.toMatch(/Which pods|selector/);
  await type('\u001dhint\n', /Hint 1 of 1: Which pods/);
  // The debrief must wait until watch has left the alternate screen, or it would vanish with it.
  const fix = 'kubectl set selector service checkout app=checkout';
  await type(`${fix}; watch date\n`, /Every 2\.0s/);
  await vi.waitFor(() => type('\u001dcheck\n', /no step left/, 1_000), TIMEOUT_MS);
  await type('\u0003', /\?1049l[^]*All steps are done[^]*The release changed/);
  child.stdin.write('\u001dquit\r');
  expect(await once(child, 'exit')).toEqual([0, null]);
});
