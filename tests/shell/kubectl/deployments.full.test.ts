import { expect, test } from 'vitest';
import { LabDriver } from '../../transcripts/lab-driver.ts';

test('a Deployment is created, updated twice and rolled back', () => {
  const lab = new LabDriver();
  const $ = (line: string): string => lab.run(`$ ${line}`).join('\n');
  lab.run('! open stacked');
  lab.run('! wait 20s');
  expect($('kubectl create deployment shop --image=nginx:1.27 --replicas=3')).toBe(
    'deployment.apps/shop created',
  );
  expect($('kubectl create deployment shop --image=nginx')).toBe(
    'error: failed to create deployment: deployments.apps "shop" already exists',
  );
  expect($('kubectl rollout status deployment/shop --timeout=60s')).toContain(
    'deployment "shop" successfully rolled out',
  );
  expect($('kubectl get deploy shop -o wide')).toMatch(
    /^shop +3\/3 +3 +3 .* nginx:1.27 +app=shop$/m,
  );
  expect($('kubectl scale deployment shop --current-replicas=9 --replicas=2')).toBe(
    'error: Expected replicas to be 9, was 3',
  );
  expect($('kubectl set image deployment/shop nginx=nginx:1.28')).toBe(
    'deployment.apps/shop image updated',
  );
  expect($('kubectl rollout status deployment/shop')).toContain('successfully rolled out');
  expect($('kubectl rollout history deployment/shop')).toMatch(/^1 +<none>\n2 +<none>$/m);
  expect($('kubectl rollout undo deployment/shop')).toBe('deployment.apps/shop rolled back');
  expect($('kubectl rollout undo deployment/shop --to-revision=99')).toBe(
    'error: unable to find specified revision 99 in history',
  );
  expect($('kubectl rollout pause deployment/shop')).toBe('deployment.apps/shop paused');
  expect($('kubectl rollout pause deployment/shop')).toBe(
    'error: deployments.apps "shop" is already paused',
  );
  const described = $('kubectl describe deployment shop');
  expect(described).toContain(
    'Pod Template:\n  Labels:  app=shop\n  Containers:\n   nginx:\n    Image:',
  );
  expect(described).toMatch(/^NewReplicaSet: +shop-\w+ \(\d\/\d replicas created\)$/m);
});

test('kubectl run creates one pod, which matches its dry run', () => {
  const lab = new LabDriver();
  lab.run('! open stacked');
  lab.run('! wait 20s');
  expect(lab.run('$ kubectl run solo --image=nginx --env=A=b -- -g x')).toEqual([
    'pod/solo created',
  ]);
  expect(lab.run('$ kubectl get pod solo -o yaml | grep -A2 args:')).toEqual([
    '  - args:',
    '    - -g',
    '    - x',
  ]);
  expect(lab.run('$ kubectl run shown --image=nginx --port=80 --expose')).toEqual([
    'service/shown created',
    'pod/shown created',
  ]);
  expect(lab.run('$ kubectl get service shown -o wide')[1]).toMatch(/ 80\/TCP .* run=shown$/);
});

test('a DaemonSet restarts one node at a time, and can be rolled back', () => {
  const lab = new LabDriver();
  lab.run('! open wish');
  lab.run('! wait 20s');
  const $ = (line: string): string[] => lab.run(`$ kubectl -n kube-system ${line}`);
  expect($('rollout restart ds/kube-proxy')).toEqual(['daemonset.apps/kube-proxy restarted']);
  const said = $('rollout status ds/kube-proxy --timeout=120s');
  expect(said[0]).toMatch(
    /^Waiting for daemon set ("kube-proxy" rollout to finish: 0 out of \d|spec update)/,
  );
  expect(said).toContain('daemon set "kube-proxy" successfully rolled out');
  expect($('rollout history ds/kube-proxy')).toEqual([
    'daemonset.apps/kube-proxy ',
    'REVISION  CHANGE-CAUSE',
    '1         <none>',
    '2         <none>',
    '',
  ]);
  const [warning, done] = $('rollout undo ds/kube-proxy');
  expect(warning).toContain("was previously managed with 'kubectl apply'");
  expect(done).toBe('daemonset.apps/kube-proxy rolled back');
  expect($('rollout undo ds/kube-proxy --to-revision=9').at(-1)).toBe(
    'error: unable to find specified revision 9 in history',
  );
  expect($('rollout pause ds/kube-proxy')).toEqual([
    'error: daemonsets.apps "kube-proxy" pausing is not supported',
  ]);
  $('rollout status ds/kube-proxy --timeout=120s');
  expect(
    $('get controllerrevisions')
      .slice(1)
      .map((line) => line.split(/ +/).slice(1, 3)),
  ).toEqual(
    expect.arrayContaining([
      ['daemonset.apps/kube-proxy', '2'],
      ['daemonset.apps/kube-proxy', '3'],
    ]),
  );
});
