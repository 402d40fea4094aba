// Runs a copy of scripts/run.mjs in an empty project, with a stand-in for npm.
import { spawn, spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };

const FAKE_NPM = `const fs = require('node:fs');
const [command] = process.argv.slice(2);
if (command === 'config') console.log('http://127.0.0.1/');
else if (process.env.IS_OFFLINE) process.exit(7);
else {
  const packages = process.argv.includes('--prefix') ? 'site ' : 'all ';
  fs.appendFileSync(__dirname + '/installs.txt', packages);
  fs.mkdirSync('node_modules/.bin', { recursive: true });
}`;
const SCRIPT = `process.on('SIGINT', () => process.exit(5));
const [first, ...rest] = process.argv.slice(2);
console.log(JSON.stringify(rest));
if (first === 'wait') setTimeout(() => {}, 60_000);
else process.exitCode = Number(first);`;

interface Project {
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

function makeProject(): Project {
  const cwd = fs.mkdtempSync(join(tmpdir(), 'quorate-launcher-'));
  onTestFinished(() => fs.rmSync(cwd, { recursive: true }));
  for (const path of ['scripts/run.mjs', 'scripts/install']) {
    fs.cpSync(path, join(cwd, path), { recursive: true });
  }
  const files = {
    'package-lock.json': JSON.stringify({ packages: { '': { devDependencies: {} } } }),
    'npm-cli.cjs': FAKE_NPM,
    'script.cjs': SCRIPT,
  };
  for (const [path, text] of Object.entries(files)) fs.writeFileSync(join(cwd, path), text);
  return { cwd, env: { ...process.env, npm_execpath: join(cwd, 'npm-cli.cjs') } };
}

function run(project: Project, ...args: string[]): SpawnSyncReturns<string> {
  return spawnSync(process.execPath, ['scripts/run.mjs', ...args], {
    ...project,
    encoding: 'utf8',
  });
}

test('each command is one entry in package.json, and starts with the launcher', () => {
  const { postprepare: _fromGit, ...commands } = manifest.scripts;
  const others = Object.values(commands).filter((line) => !line.startsWith('node scripts/run.mjs'));
  expect(others).toEqual([]);
  const hooks = Object.keys(commands).filter((name) => /^(?:pre|post)/.test(name));
  expect(hooks).toEqual(['preview', 'preversion', 'prepack']);
  expect(commands.preversion, 'a release requires the deep set').toBe(commands['test:deep']);
  const scripts = Object.values(manifest.scripts).flatMap((line) => line.match(/\S+\/\S+/g) ?? []);
  expect(scripts.filter((path) => !fs.existsSync(path))).toEqual([]);
});

test('a script keeps its arguments, output and exit code, and packages are installed once', () => {
  const project = makeProject();
  const args = ['--site', 'two words', '$HOME'];
  const expected = { status: 3, stdout: `${JSON.stringify(args)}\n` };
  expect(run(project, '--site', 'script.cjs', '3', ...args)).toMatchObject(expected);
  expect(run(project, '--site', 'script.cjs', '0')).toMatchObject({ status: 0, stderr: '' });
  expect(run(project).stderr).toContain('installing the test tools');
  expect(run(project, '--site')).toMatchObject({ status: 0, stdout: '', stderr: '' });
  expect(fs.readFileSync(join(project.cwd, 'installs.txt'), 'utf8')).toBe('site all ');
});

test('a script doesn’t run after a failed install', () => {
  const { cwd, env } = makeProject();
  const result = run({ cwd, env: { ...env, IS_OFFLINE: '1' } }, 'script.cjs', '0');
  expect(result).toMatchObject({ status: 1, stdout: '' });
  expect(result.stderr).toContain('npm failed with exit code 7');
});

const endings = [
  ['SIGINT', [5, null]],
  ['SIGTERM', [null, 'SIGTERM']],
] as const;

test('a signal reaches the script, and the launcher ends as the script does', async () => {
  // Windows has no signals to pass on.
  if (process.platform === 'win32') return;
  const project = makeProject();
  for (const [signal, ending] of endings) {
    const child = spawn(process.execPath, ['scripts/run.mjs', 'script.cjs', 'wait'], project);
    await once(child.stdout, 'data');
    child.kill(signal);
    expect(await once(child, 'close')).toEqual(ending);
  }
});
