// The features that the playground's official pages on workloads and storage go through.
import { beforeAll, beforeEach, expect, test } from 'vitest';
import { LabDriver } from '../transcripts/lab-driver.ts';

const lab = new LabDriver();
const run = (line: string): string => lab.run(`$ ${line}`).join('\n');
const apply = (kind: string, name: string, spec: object, apiVersion = 'v1'): string =>
  run(
    `echo '${JSON.stringify({ apiVersion, kind, metadata: { name }, spec })}' | kubectl apply -f -`,
  );

const volumeMounts = [{ name: 'pages', mountPath: '/usr/share/nginx/html' }];
const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };

beforeAll(() => {
  lab.run('! open playground/empty');
  expect(run('kubectl get pods')).toContain('No resources found in default namespace.');
});

beforeEach(() => void run('kubectl delete deployment,statefulset,pod --all --now'));

test('a Deployment is exposed, scaled, updated and rolled back', () => {
  run('kubectl create deployment hello --image=gcr.io/google-samples/kubernetes-bootcamp:v1');
  run('kubectl create service nodeport hello --tcp=8080 --node-port=30080');
  run('kubectl scale deployment hello --replicas=2; kubectl rollout status deployment hello');
  expect(run('sleep 2; curl -s worker-1:30080')).toContain('v=1');
  run('kubectl set image deployment hello *=jocatalin/kubernetes-bootcamp:v2; sleep 20');
  expect(run('curl -s worker-1:30080')).toContain('v=2');
  run('kubectl set image deployment hello *=jocatalin/kubernetes-bootcamp:v9; sleep 5');
  expect(run('kubectl describe pods --show-events')).toContain('Failed to pull image');
  expect(run('kubectl rollout undo deployment hello; sleep 5; kubectl get pods')).not.toContain(
    'Pull',
  );
});

test('a StatefulSet named web keeps its names and volumes', () => {
  const labels = { app: 'site' };
  const containers = [{ name: 'site', image: 'registry.k8s.io/nginx-slim:0.21', volumeMounts }];
  apply('Service', 'site', { clusterIP: 'None', selector: labels });
  const spec = {
    serviceName: 'site',
    replicas: 2,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers } },
    volumeClaimTemplates: [{ metadata: { name: 'pages' }, spec: claim }],
  };
  apply('StatefulSet', 'web', spec, 'apps/v1');
  run('kubectl rollout status statefulset web');
  run(`kubectl exec web-1 -- sh -c 'echo kept > ${volumeMounts[0]!.mountPath}/index.html'`);
  run('kubectl delete pod web-1 --grace-period=0 --force; sleep 10');
  expect(run('kubectl exec web-0 -- curl -s web-1.site')).toContain('kept');

  run('kubectl scale statefulset web --replicas=1; sleep 5');
  run('kubectl delete statefulset web --cascade=orphan');
  expect(run('kubectl get pods -o name')).toMatch(/^pod\/web-0$(?!\npod)/m);
  expect(run('kubectl get pvc')).toMatch(/pages-web-0 +Bound.*pages-web-1 +Bound/s);
});

test('a pod that selects a node serves a directory of that node through a claim', () => {
  run('ssh worker-2 "mkdir /mnt/pages; echo from-the-node > /mnt/pages/index.html"');
  run('kubectl label node worker-2 pages=yes');
  apply('PersistentVolume', 'by-hand', {
    storageClassName: 'by-hand',
    accessModes: claim.accessModes,
    capacity: { storage: '2Gi' },
    hostPath: { path: '/mnt/pages' },
  });
  apply('PersistentVolumeClaim', 'by-hand', { ...claim, storageClassName: 'by-hand' });
  apply('Pod', 'reader', {
    nodeSelector: { pages: 'yes' },
    containers: [{ name: 'site', image: 'nginx', volumeMounts }],
    volumes: [{ name: 'pages', persistentVolumeClaim: { claimName: 'by-hand' } }],
  });
  expect(run('sleep 20; kubectl exec reader -- curl -s localhost')).toContain('from-the-node');
});

test('the steps that kubectl gives for a URL work as written', () => {
  const byUrl = 'kubectl apply -f https://shop.example/settings.yaml';
  const advice = run(byUrl);
  expect(advice).not.toContain('already exists');
  const pasted = ['apiVersion: v1', 'kind: ConfigMap', 'metadata: {name: settings}'];
  lab.run(`! type ${/Run: (.*)/.exec(advice)![1]}`);
  for (const line of pasted) lab.run(`! type ${line}`);
  lab.run('! keys ^D');
  lab.run('! wait 1s');
  expect(run(`kubectl apply ${/again with (.*)/.exec(advice)![1]}`)).toContain('settings created');
  expect(run(byUrl)).toContain('settings.yaml already exists here');
});
