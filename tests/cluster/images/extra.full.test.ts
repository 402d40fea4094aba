import { expect, test } from 'vitest';
import { openPlayground } from '../kubelet/playground.ts';

const { run, type } = openPlayground();

test('redis answers its commands, and says which ones the lab lacks', () => {
  run('cache', { image: 'redis:7-alpine' });
  type('sleep 6');
  const lines = ['PING', 'SET "a b" 1', 'INCR "a b"', 'GET "a b"', 'KEYS a*', 'DEL "a b" c'];
  const more = ['GET c', 'SET c x', 'INCR c', 'GET', 'HSET h a 1'];
  const input = `printf '${[...lines, ...more].join('\\n')}'`;
  expect(type(`${input} | kubectl exec -i cache -- redis-cli --no-raw`)).toContain(
    [
      ...['PONG', 'OK', '(integer) 2', '"2"', '1) "a b"', '(integer) 1', '(nil)', 'OK'],
      '(error) ERR value is not an integer or out of range',
      "(error) ERR wrong number of arguments for 'get' command",
      "(error) ERR 'HSET' is not part of this lab's Redis. Available: PING, GET",
    ].join('\n'),
  );
  expect(type('kubectl exec cache -- redis-cli -p 1 ping')).toContain('Connection refused');
});

test.each([
  ['snapshot', [], '--now', /^saved\nunsaved$/m],
  ['unsaved', ['--save', ''], '', /^saved$(?!\nunsaved)/m],
  ['append-only', ['--save', '', '--appendonly', 'yes'], '', /^saved\nunsaved$/m],
])('redis persists its data to /data in %s mode', (name, args, how, kept) => {
  const volumes = [{ name: 'data', hostPath: { path: `/srv/${name}` } }];
  const container = { image: 'redis', args, volumeMounts: [{ name: 'data', mountPath: '/data' }] };
  run(name, container, { volumes });
  const input = String.raw`printf 'SET saved 1\nSAVE\nSET unsaved 1\n'`;
  type(
    `sleep 6; ${input} | kubectl exec -i ${name} -- redis-cli; kubectl delete po ${name} ${how}`,
  );
  run(name, container, { volumes });
  expect(type(`sleep 4; kubectl exec ${name} -- redis-cli keys '*'`)).toMatch(kept);
});

test('redis asks for its password', () => {
  run('locked', { image: 'redis', command: ['redis-server', '--requirepass', 'secret'] });
  expect(type('sleep 4; kubectl exec locked -- redis-cli ping')).toContain('NOAUTH');
  expect(type('kubectl exec locked -- redis-cli -a wrong ping')).toContain('WRONGPASS');
  expect(type('kubectl exec locked -- redis-cli -a secret ping')).toContain('PONG');
});

test('http-echo serves its text', () => {
  run('echo', { image: 'hashicorp/http-echo', args: ['-text=blue', '-listen=:80'] });
  const address = '$(kubectl get pod echo -o jsonpath={.status.podIP})';
  expect(type(`sleep 4; ssh worker-1 curl -s ${address}`)).toMatch(/^blue$/m);
  expect(type('kubectl logs echo')).toContain('"GET / HTTP/1.1" 200 5');
});

test('the Kubernetes Basics tutorial updates to v2, and fails to pull v10', () => {
  const [app, samples] = ['kubernetes-bootcamp', 'gcr.io/google-samples'];
  const update = (image: string) => type(`kubectl set image deployments/${app} ${app}=${image}`);
  const greeting = `sleep 45; kubectl exec deploy/${app} -- curl -s http://localhost:8080`;
  type(`kubectl create deployment ${app} --image=${samples}/${app}:v1`);
  expect(type(greeting)).toMatch(/bootcamp! \| Running on: kubernetes-bootcamp-\S+ \| v=1/);
  update(`docker.io/jocatalin/${app}:v2`);
  expect(type(greeting)).toContain('v=2');
  update(`${samples}/${app}:v10`);
  expect(type(`sleep 20; kubectl get pods -l app=${app}`)).toMatch(/ErrImagePull|ImagePullBackOff/);
});

test("the StatefulSet tutorial's nginx answers 403 until its volume has an index page", () => {
  const volumeMounts = [{ name: 'www', mountPath: '/usr/share/nginx/html' }];
  const volumes = [{ name: 'www', emptyDir: {} }];
  run('slim', { image: 'registry.k8s.io/nginx-slim:0.21', volumeMounts }, { volumes });
  const get = (path: string) => type(`kubectl exec slim -- curl -s localhost${path}`);
  type('sleep 10');
  expect(get('/')).toContain('403 Forbidden');
  expect(get('/index.html')).toContain('404 Not Found');
  expect(get('/missing/')).toContain('404 Not Found');
  expect(type('kubectl logs slim')).toContain('index of "/usr/share/nginx/html/" is forbidden');
  type(`kubectl exec slim -- sh -c 'hostname > /usr/share/nginx/html/index.html'`);
  expect(get('/')).toMatch(/^slim$/m);
});

test('the Debug Services tutorial reaches its Service from busybox', () => {
  type('kubectl create deployment hostnames --image=registry.k8s.io/serve_hostname');
  type('kubectl expose deployment hostnames --port=80 --target-port=9376; sleep 10');
  const busybox = 'kubectl run -i --rm --restart=Never b --image=gcr.io/google-containers/busybox';
  expect(type(`echo 'nslookup hostnames; wget -qO- hostnames' | ${busybox} sh`)).toMatch(
    /Address 1: \S+ hostnames\.default\.svc\.cluster\.local.*hostnames-\w+-\w{5}/s,
  );
});
