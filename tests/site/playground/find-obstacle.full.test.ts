import { expect, test } from 'vitest';
import { findObstacle } from '../../../src/playground/find-obstacle.ts';
import { openObservedLab } from '../lab/inspector/observed-lab.ts';

test('names what the sample pods or the lack of a StorageClass are in the way of', async () => {
  const id = 'playground/stacked-1-2';
  const lab = await openObservedLab(id);
  const after = (line: string): string | undefined => {
    lab.run(line);
    lab.wait(8);
    return findObstacle(id, lab.scene().cluster);
  };
  const apply = (apiVersion: string, kind: string, spec: object): string | undefined => {
    const object = { apiVersion, kind, metadata: { name: 'web' }, spec };
    return after(`echo '${JSON.stringify(object)}' | kubectl apply -f -`);
  };
  const workload = (app: string, replicas: number) => ({
    replicas,
    selector: { matchLabels: { app } },
    template: {
      metadata: { labels: { app } },
      spec: { containers: [{ name: 'c', image: 'nginx' }] },
    },
  });

  expect(after('kubectl create service clusterip web --tcp=80')).toBeUndefined();
  expect(after('kubectl create deployment web --image=nginx')).toMatch(
    /Service `web` also selects/,
  );
  expect(after('kubectl delete service,deployment web')).toBeUndefined();

  expect(apply('apps/v1', 'StatefulSet', workload('site', 1))).toBeUndefined();
  expect(apply('apps/v1', 'StatefulSet', workload('site', 2))).toMatch(/needs the name `web-1`/);
  expect(after('kubectl delete pod web-1')).toBeUndefined();

  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  expect(apply('v1', 'PersistentVolumeClaim', claim)).toMatch(/claim `web` is waiting/);
  expect(findObstacle('playground/empty', lab.scene().cluster)).toBeUndefined();

  expect(apply('apps/v1', 'ReplicaSet', workload('web', 1))).toMatch(/ReplicaSet’s .* `web-2`/);
});
