import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { Workstation } from './workstation.ts';

const workstation = new Workstation(new ApiLab('flags').start());

/** The flags that kubectl 1.36.4 lists in each command's `--help`, plus the hidden `--record`. */
const real = readFileSync(new URL('real-flags.txt', import.meta.url), 'utf8');

test('no flag of the real kubectl is reported as unknown', () => {
  for (const row of real.trim().split('\n')) {
    const [command, flags = ''] = row.replace(/^options/, 'get').split(': ');
    for (const flag of flags.split(' ')) {
      const line = `kubectl ${command} --help ${flag}`;
      expect.soft(workstation.run(line).stderr, line).not.toContain('unknown');
    }
  }
});

test.each([
  ['delete ns default -i', 'delete --interactive'],
  ['get -k folder', 'get --kustomize'],
  ['--profile cpu get ns', 'get --profile'],
  ['create cm a --append-hash', 'create configmap --append-hash'],
])('kubectl %s reports the unsupported flag and does nothing', (line, what) => {
  const stderr = `error: kubectl ${what} is not part of this lab\n`;
  expect(workstation.run(`kubectl ${line}`)).toMatchObject({ stdout: '', stderr, code: 1 });
});

test('an unsupported flag is accepted if it requests the default behaviour', () => {
  expect(workstation.run('kubectl config view --merge').code).toBe(0);
});

test('--certificate-authority sets the trusted CA', () => {
  const line = 'kubectl get ns --certificate-authority';
  expect(workstation.run(`${line} pki/ca.crt`).code).toBe(0);
  expect(workstation.run(`${line} pki/alice.crt`).stderr).toContain('signed by unknown authority');
  expect(workstation.run(`${line} none`).stderr).toContain('no such file');
});
