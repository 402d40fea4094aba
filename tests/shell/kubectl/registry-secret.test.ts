import { expect, test } from 'vitest';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { Workstation } from './workstation.ts';

const workstation = new Workstation(new ApiLab('registry-secret').start());
const CREATE = 'kubectl create secret docker-registry';

function readConfig(name: string): string {
  const secret = JSON.parse(workstation.run(`kubectl get secret ${name} -o json`).stdout);
  expect(secret.type).toBe('kubernetes.io/dockerconfigjson');
  return atob(secret.data['.dockerconfigjson']);
}

test('stores the credentials for Docker Hub, encoded as Go does', () => {
  const { stdout } = workstation.run(`${CREATE} hub --docker-username=me --docker-password='a&b'`);
  expect(stdout).toBe('secret/hub created\n');
  expect(readConfig('hub')).toBe(
    String.raw`{"auths":{"https://index.docker.io/v1/":{"username":"me","password":"a\u0026b","auth":"bWU6YSZi"}}}`,
  );
});

test('takes a server and an email address', () => {
  const flags = '--docker-server r.example --docker-username u --docker-password p';
  workstation.run(`${CREATE} own ${flags} --docker-email u@example.com`);
  expect(readConfig('own')).toBe(
    '{"auths":{"r.example":{"username":"u","password":"p","email":"u@example.com","auth":"dTpw"}}}',
  );
});

test.each([
  ['plain', 'config.json'],
  ['keyed', '.dockerconfigjson=config.json'],
])('reads a %s file', (name, source) => {
  workstation.run(`echo '{"auths":{}}' > config.json; ${CREATE} ${name} --from-file=${source}`);
  expect(readConfig(name)).toBe('{"auths":{}}\n');
});

test.each([
  ['bad --docker-username=me', 'error: either --from-file or the combination of'],
  ['bad --from-file=none.json', 'error reading none.json: no such file or directory'],
  ['bad --from-file=other=admin.conf', 'data[.dockerconfigjson]: Required value'],
  ['', 'exactly one NAME is required, got 0'],
])('refuses %j', (args, message) => {
  expect(workstation.run(`${CREATE} ${args}`)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining(message),
  });
});
