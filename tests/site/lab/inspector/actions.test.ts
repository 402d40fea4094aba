import { beforeAll, expect, test } from 'vitest';
import type { ConnectionEnd } from '../../../../labs/host/protocol/protocol.ts';
import {
  manifestPath,
  disabledManifestPath,
  staticPodNames,
} from '../../../../labs/topology/static-pods.ts';
import { detailsOf } from '../../../../src/lab/inspector/details/index.ts';
import { openObservedLab, type ObservedLab } from './observed-lab.ts';

let lab: ObservedLab;

beforeAll(async () => {
  lab = await openObservedLab('playground/stacked-1-2');
});

function commandsOf(name: string): Record<string, string> {
  const target = { type: 'component', host: 'cp-1', name: name as ConnectionEnd['name'] } as const;
  const { actions } = detailsOf(lab.scene(), target)!;
  return Object.fromEntries(actions.map(({ label, command }) => [label, command]));
}

test.each([...staticPodNames])(
  'the command shown for stopping %s does the same as its fault',
  (pod) => {
    const folder = disabledManifestPath(pod).replace(/[^/]+$/, '');
    expect(commandsOf(pod)[`Stop ${pod}`]).toBe(`ssh cp-1 mv ${manifestPath(pod)} ${folder}`);
  },
);

test('signals use systemd for a service and the truncated process name for a static pod', () => {
  expect(commandsOf('kubelet')['Freeze kubelet']).toBe(
    'ssh cp-1 systemctl kill -s SIGSTOP kubelet',
  );
  expect(commandsOf('kube-controller-manager')['Kill kube-controller-manager']).toBe(
    'ssh cp-1 pkill -KILL -x kube-controller',
  );
});

test('a stopped static pod can be started, but not killed', () => {
  lab.perform({ type: 'component', host: 'cp-1', name: 'kube-scheduler' }, 'Stop kube-scheduler');
  lab.wait(25);
  expect(Object.keys(commandsOf('kube-scheduler'))).toEqual(['Start kube-scheduler']);
});

test('kubectl’s inspector says why it has no API', () => {
  const read = () =>
    detailsOf(lab.scene(), { type: 'component', host: 'workstation', name: 'kubectl' })!;
  expect(read().status.text).toBe('client');
  lab.perform({ type: 'host', host: 'cp-1' }, 'Power off');
  lab.wait(15);
  expect(read().status).toEqual({ text: 'no API', isBad: true });
  expect(read().summary).toContain('no healthy API server behind it');
});
