import { expect, test } from 'vitest';
import { commands } from '../../../labs/shell/kubectl/cli/commands.ts';
import { examples } from '../../../labs/shell/kubectl/cli/example-table.ts';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { Workstation } from './workstation.ts';

const workstation = new Workstation(new ApiLab('help').start());

test.each([
  ['run --help', /Options:.*--image=''.*-i, --stdin=false.*Not part of this lab:.*--detach-keys/s],
  ['create -h', /Commands:.*deployment.*ingress.*quota.*--filename.*Not part of this lab:\s+--/s],
  ['create svc --help', /Commands:\s+clusterip\s+externalname\s+loadbalancer\s+nodeport\n\n/],
  ['help create secret tls', /--cert=/],
  ['rollout -h', /Commands:\s+history/],
  ['options', /-n, --namespace=''/],
])('kubectl %s lists the available commands or options', (line, listed) => {
  const { code, stdout } = workstation.run(`kubectl ${line}`);
  expect(stdout).toMatch(listed);
  expect(code).toBe(0);
});

test.each([
  ['set', 'Available Commands:\n  env\n'],
  ['completion', 'error: Shell not specified.'],
  ['completion zsh', 'kubectl completion zsh is not part of this lab'],
  ['create svc frob', 'unknown command "frob"\nSee \'kubectl create service -h\''],
  ['set subject a', 'kubectl set subject is not part'],
  ['create secret docker-registry a', 'either --from-file or the combination of'],
])('kubectl %s fails with an explanation', (line, message) => {
  const { code, stderr } = workstation.run(`kubectl ${line}`);
  expect(stderr).toContain(message);
  expect(code).toBe(1);
});

test('every command’s help has examples', () => {
  expect(commands.filter(({ name }) => !(name in examples))).toEqual([]);
  expect(workstation.run('kubectl create deploy -h').stdout).toContain(
    'Examples:\n  # Create a deployment named my-dep that runs the busybox image\n' +
      '  kubectl create deployment my-dep --image=busybox\n  \n  # Create',
  );
});
