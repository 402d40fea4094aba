import { expect, test } from 'vitest';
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
  ['create svc frob', 'unknown command "frob"\nSee \'kubectl create service -h\''],
  ['create secret docker-registry a', 'kubectl create secret docker-registry is not part'],
])('kubectl %s fails with an explanation', (line, message) => {
  const { code, stderr } = workstation.run(`kubectl ${line}`);
  expect(stderr).toContain(message);
  expect(code).toBe(1);
});
