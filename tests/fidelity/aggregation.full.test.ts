/*
 * Replays commands that were recorded in order with kubectl, kube-apiserver and
 * kube-controller-manager 1.34.3. That cluster had no nodes, so a stub with the lab's nominal
 * figures stood in for metrics-server. The `top` cases therefore compare kubectl, not the figures.
 */
import { beforeAll, expect, it } from 'vitest';
import { metricsServerManifest } from '../../labs/lessons/kit/manifests/metrics-server.ts';
import { LabDriver } from '../transcripts/lab-driver.ts';
import recorded from './apiserver/aggregation.json' with { type: 'json' };

const lab = new LabDriver();

function run(line: string): string {
  const output = lab.run(`$ ${line}`).filter((one) => !one.startsWith('… '));
  return output.join('\n');
}

/** A node's CPU depends on which pods are scheduled to it. */
function mask(text: string): string {
  return text
    .replace(/\b\d+s$/gm, '<age>')
    .replace(/^(cp-1 +)\d{3}m/m, '$1<cpu>')
    .trimEnd();
}

beforeAll(() => {
  lab.run('! open playground/stacked-1-2');
  // In the recording, a server on this port accepted connections and never answered.
  lab.run('! on cp-1');
  run('nc -lk 5527 < /dev/null & sleep 1; kill -STOP $!');
  lab.run('! on workstation');
});

it.each(recorded)('$name', ({ code, command, installsMetricsServer, output, setup }) => {
  if (installsMetricsServer) {
    run(`echo ${btoa(metricsServerManifest)} | base64 -d | kubectl apply -f -; sleep 30`);
  }
  if (setup) run(setup);
  expect(mask(run(command))).toBe(mask(output));
  expect(run('echo $?')).toBe(String(code));
});
