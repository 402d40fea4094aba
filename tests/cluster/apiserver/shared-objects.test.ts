// Watch caches and informers share parsed objects, so a component that modified one would change it
// for the others. Here the objects are frozen, which turns such a write into a crash.
import { expect, onTestFinished, test, vi } from 'vitest';
import type { KubeObject } from '../../../labs/cluster/api/index.ts';
import { Informer } from '../../../labs/cluster/client/informer/informer.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { run } from '../../host/records/terminal.ts';

function freeze(value: unknown): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return;
  Object.values(Object.freeze(value)).forEach(freeze);
}

test('no component modifies an object from an informer', async () => {
  const { apply } = Informer.prototype;
  const spy = vi.spyOn(Informer.prototype, 'apply');
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(function (this: Informer<KubeObject>, type, object) {
    freeze(object);
    apply.call(this, type, object);
  });

  const session = await openSession({ lesson: findLesson('playground/stacked-1-2')! });
  run(session, 'kubectl create deployment shop --image=nginx --replicas=2');
  run(session, 'kubectl expose deployment shop --port=80; kubectl rollout restart deployment shop');
  run(session, 'kubectl create job once --image=busybox -- true');
  expect(run(session, 'kubectl rollout status deploy shop --timeout=1m')).toContain('successfully');
  run(session, 'kubectl delete deployment shop; sleep 10');

  expect(spy).toHaveBeenCalled();
  const restarts = run(session, "kubectl get pods -A -o jsonpath='{..restartCount}'; echo");
  expect(restarts).toMatch(/^0( 0)+$/);
});
