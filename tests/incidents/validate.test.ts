import { expect, test } from 'vitest';
import type { Incident } from '../../labs/incidents/incident.ts';
import { findIncident } from '../../labs/incidents/index.ts';
import { findProblem } from '../../labs/incidents/validate.ts';
import { etcdTopology } from '../../labs/topology/spec.ts';

const valid = findIncident('node-not-ready')!;
const cause = valid.causes[0]!;
const withCause = (change: object) => ({ causes: [{ ...cause, ...change }] });
const stop = (unit: string) => ({ kind: 'stop', machine: 'worker-1', unit });

test.each([
  [{ ticket: ' ' }, '`ticket` must be text'],
  [{ components: ['dns'] }, "`components` can't be 'dns'. Use one of: kube-apiserver,"],
  [{ assumes: 'scheduler' }, '`assumes` must be a list'],
  [{ assumes: ['team/our-cluster', '/scheduler/'] }, "`assumes` can't have '/scheduler/'"],
  [{ assumes: [7] }, "`assumes` can't have '7'"],
  [{ assumes: ['etcd', 'etcd'] }, "`assumes` has 'etcd' twice"],
  [{ additions: [{ fromCauseCount: 9 }] }, 'in `additions`, `fromCauseCount` must be'],
  [{ additions: [{ fromCauseCount: 2, setup: 'x' }] }, 'in `additions`, `setup` must be a list'],
  [{ topology: etcdTopology(3) }, 'at least one worker'],
  [{ source: { title: 'x', url: 'javascript:alert(1)' } }, '`source` needs'],
  [{ shortcuts: [{ when: 'true' }] }, '`shortcuts.reason` must be text'],
  [{ causes: [] }, '`causes` must be a list, and not empty'],
  [{ causes: [cause, cause] }, 'in cause 2, `id` is used twice'],
  [withCause({ hints: ['one'] }), 'in cause 1, `hints` must be a list of three'],
  [withCause({ hosts: ['worker-9'] }), "`hosts` can't be 'worker-9'"],
  [withCause({ hosts: undefined }), '`{host}` is used, but there are no `hosts`'],
  [withCause({ inject: ['kubectl delete ns x'] }), '`inject` needs a `note`'],
  [withCause({ inject: [{ note: 'A.' }] }), '{ run: action, note }'],
  [withCause({ inject: [{ run: 'ls', notes: 'A.' }] }), 'did you mean `note`?'],
  [
    withCause({ inject: [...cause.inject, stop('kubelt')] }),
    "in cause 1, there's no unit 'kubelt'",
  ],
  [{ setup: [stop('docker')] }, 'The units and static pods are kube-apiserver, etcd,'],
  [withCause({ highlight: ['{host}/kublet'] }), "`highlight` can't have '{host}/kublet'"],
  [withCause({ fix: 'one line' }), '`fix` must be a list'],
  [withCause({ impact: undefined }), '`impact.customers` is missing'],
  [{ shortcut: [] }, "`shortcut` isn't a known field"],
  [{ setup: 'one line' }, '`setup` must be a list'],
  [withCause({ restarts: {} }), "in cause 1, `restarts` isn't a known field"],
  [withCause({ hosts: 'worker-1' }), '`hosts` must be a list'],
  [withCause({ view: 'workload' }), "`view` can't be 'workload'"],
  [withCause({ otherFixes: ['one line'] }), 'each entry of `otherFixes` must be a list'],
])('validation reports the mistake in sample incident number %#', (change, problem) => {
  expect(findProblem({ ...valid, ...change } as Incident)).toContain(problem);
});
