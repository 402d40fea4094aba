/* Tests the controllers in a full cluster. The tests share one lab and run in order. */
import { beforeAll, expect, test } from 'vitest';
import { LabDriver } from '../../transcripts/lab-driver.ts';

const MANIFEST = '/etc/kubernetes/manifests/kube-controller-manager.yaml';
const LOGS = 'kubectl logs -n kube-system kube-controller-manager-cp-1';

const lab = new LabDriver();
const $ = (line: string): string =>
  lab
    .run(`$ ${line}`)
    .filter((output) => !output.startsWith('…'))
    .join('\n');

function createToken(name: string, account: string): void {
  const metadata = { name, annotations: { 'kubernetes.io/service-account.name': account } };
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    type: 'kubernetes.io/service-account-token',
    metadata,
  };
  $(`echo '${JSON.stringify(secret)}' | kubectl create -f -; sleep 1`);
}

beforeAll(() => void lab.run('! open playground/stacked-1-2'));

test('a token Secret gets a token, which works until its ServiceAccount is deleted', () => {
  $('kubectl create serviceaccount robot');
  createToken('key', 'robot');
  expect($('kubectl get secret key')).toMatch(/service-account-token +3 /);
  $(`token=$(kubectl get secret key -o jsonpath='{.data.token}' | base64 -d)`);
  const server = $(`kubectl config view -o jsonpath='{.clusters[0].cluster.server}'; echo`);
  const request = `curl -sk -H "Authorization: Bearer $token" ${server}/api/v1/pods`;
  expect($(request)).toContain('system:serviceaccount:default:robot');
  $('kubectl delete serviceaccount robot; sleep 1');
  expect($('kubectl get secret key')).toContain('NotFound');
  expect($(request)).toContain('Unauthorized');
});

test('a token Secret without a ServiceAccount is deleted', () => {
  createToken('stray', 'nobody');
  expect($('kubectl get secret stray')).toContain('NotFound');
});

test('a named targetPort that no pod has gives a slice without ports', () => {
  $('kubectl create deployment shop --image=nginx');
  $('kubectl expose deployment shop --port=80 --target-port=http; sleep 10');
  expect($('kubectl get endpointslices')).toMatch(/^shop-\w+ +IPv4 +<unset> +10\./m);
});

test('a controller is limited to 20 requests a second after a burst of 30', () => {
  $('kubectl create deployment many --image=nginx --replicas=0');
  $(`kubectl patch deployment many -p '{"spec":{"template":{"spec":{"schedulerName":"none"}}}}'`);
  const count = (): number => Number($('kubectl get pods -l app=many --no-headers | wc -l'));
  $('kubectl scale deployment many --replicas=70; sleep 1');
  // The controller's events count towards the same rate limit.
  expect(count()).toBeGreaterThan(30);
  expect(count()).toBeLessThan(55);
  $('sleep 5');
  expect(count()).toBe(70);
  expect($(LOGS)).toMatch(/"Waited before sending request" .*client-side throttling.*verb="POST"/);
  $('kubectl delete deployment many; sleep 5');
});

test('the out-of-service taint clears the pods of a dead node', () => {
  $(`kubectl run stuck --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'; sleep 5`);
  lab.run('! power-off worker-1');
  $('sleep 60; kubectl taint node worker-1 node.kubernetes.io/out-of-service=x:NoExecute');
  expect($('sleep 25; kubectl get pod stuck')).toContain('NotFound');
  expect($(LOGS)).toMatch(/"PodGC is force deleting Pod" .*pod="default\/stuck"/);
});

test('a controller that is switched off is named in the log and does nothing', () => {
  $(`ssh cp-1 sed -i s/tokencleaner/-replicaset/ ${MANIFEST}; sleep 60`);
  $('kubectl create deployment idle --image=nginx; sleep 5');
  expect($('kubectl get replicasets -l app=idle')).toMatch(/idle-\w+ +1 +0 +0/);
  expect($(LOGS)).toContain('"Warning: controller is disabled" controller="replicaset-controller"');
});

test('a missing service account key stops the controller manager', () => {
  $(`ssh cp-1 sed -i s/sa.key/sa.pem/ ${MANIFEST}; sleep 70`);
  expect($(`${LOGS}; ${LOGS} --previous`)).toContain(
    'error reading key for service account token controller: open /etc/kubernetes/pki/sa.pem',
  );
});
