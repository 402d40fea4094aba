import { expect, test } from 'vitest';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { Workstation } from './workstation.ts';

const workstation = new Workstation(new ApiLab('raw').start());
const MAPS = '/api/v1/namespaces/default/configmaps';

test.each([
  ['https://cp-1:6443/version', 'gitVersion'],
  ['http://elsewhere.example/readyz?verbose', '[+]ping ok'],
  ['//elsewhere.example/version#part', 'gitVersion'],
  ['https://cp-1:6443', '"paths"'],
  ['cp-1:6443/version', '"paths"'],
])('get --raw %s asks the kubeconfig’s server', (url, text) => {
  expect(workstation.run(`kubectl get --raw '${url}'`).stdout).toContain(text);
});

test('create and replace take a whole URL too', () => {
  const send = (command: string, value: string): string => {
    const body = JSON.stringify({ metadata: { name: 'sent' }, data: { value } });
    return workstation.run(`echo '${body}' | kubectl ${command} -f -`).stdout;
  };
  expect(send(`create --raw https://lb${MAPS}`, 'first')).toContain('"first"');
  expect(send(`replace --raw https://lb${MAPS}/sent`, 'second')).toContain('"second"');
});

test('a relative path is refused', () => {
  expect(workstation.run('kubectl get --raw version').stderr).toBe(
    'error: --raw must be a valid URL path: parse "version": invalid URI for request\n',
  );
});
