import { expect, test } from 'vitest';
import { openPlayground } from '../kubelet/playground.ts';

const { run, type } = openPlayground();

test('nginx -v, -t and -s work without starting a second server', () => {
  run('web', {});
  const nginx = (words: string): string => type(`sleep 3; kubectl exec web -- nginx ${words}`);
  expect(nginx('-v')).toMatch(/^nginx version: nginx\/1/);
  expect(nginx('-t')).toContain('test is successful');
  expect(nginx('-s foo')).toContain('invalid option: "-s foo"');
  expect(nginx('-s reload')).toContain('signal process started');
  expect(type('kubectl logs web')).toContain('reconfiguring');
  expect(type('kubectl logs web')).not.toContain('this lab');
  nginx('-s quit');
  expect(type('sleep 4; kubectl get pod web')).toMatch(/Running +1 /);
});

test.each([
  ['nginx', '/etc/nginx/conf.d'],
  ['httpd', '/usr/local/apache2/conf'],
])('%s reports that a mounted config file has no effect', (image, mountPath) => {
  type(`kubectl create configmap ${image} --from-literal=default.conf=wrong`);
  const volumes = [{ name: 'v', configMap: { name: image } }];
  run(image, { image, volumeMounts: [{ name: 'v', mountPath }] }, { volumes });
  const expected = /not part of this lab: \S+default.conf has no effect/;
  expect(type(`sleep 6; kubectl logs ${image}`)).toMatch(expected);
  expect(type(`kubectl exec ${image} -- ${image} -t`)).toMatch(/this lab.*exit code 1/s);
  expect(type(`kubectl exec ${image} -- ${image} -v`)).toContain('version: ');
});
