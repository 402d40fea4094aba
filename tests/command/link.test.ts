import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { makeLink } from '../../command/link.mjs';
import * as reader from '../../labs/host/node/reader.ts';
import { decodeLabFileLink } from '../../labs/host/protocol/lab-file-link.ts';
import { CREDENTIAL_FILES } from '../browser/credentials.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-link-'));
const file = join(folder, 'a.md');
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => void vi.restoreAllMocks());

function link(text: string, includesCredentials = false): Promise<string> {
  writeFileSync(file, text);
  return makeLink(file, 'https://learn.example/', reader, undefined, { includesCredentials });
}

const blocks = Object.values(CREDENTIAL_FILES).map((text) => `\`\`\`text\n${text}\`\`\`\n`);
const withCredentials = `# Ours\n\n${blocks.join('\n')}`;

test.each(['\n', '\r\n'])('refuses credentials by line, without quoting them (%j)', async (end) => {
  const message = await link(withCredentials.replaceAll('\n', end)).catch(String);
  expect(message.replaceAll(file, 'a.md').split('\n')).toEqual([
    'Error: a.md:8: This looks like a kubeconfig’s client key.',
    'a.md:12: This looks like a private key.',
    'a.md:20: This looks like a password.',
    expect.stringContaining('No link was made'),
    expect.stringContaining('--include-credentials'),
  ]);
});

test.each([
  'etcdctl --user root:Madeup9 get a',
  'etcdctl user add root:Madeup9',
  'curl -s -u "admin:Madeup9" https://grafana.example',
  'docker login -u bob -p Madeup9 registry.example',
  'mysql -uroot -pMadeup9',
  'redis-cli -a Madeup9 ping',
  'The Grafana password is `Madeup9`.',
  'The password for the staging database is Madeup9.',
  '| DB password | Madeup9 |',
  '| User | Password |\r\n| --- | --- |\r\n| admin | Madeup9 |',
  'kubectl create secret generic db --from-literal=a=$A \\\n  --from-literal=b=Madeup9',
  'curl -d @a.json https://hooks.slack.com/services/T0/B0/Madeup9',
])('finds the credential in %s', (command) => {
  expect(reader.locateCredentials(`ls\n${command}`)).toMatchObject([{ line: 2 }]);
});

test.each([
  'etcdctl --user root:$PASS get a',
  'curl -u admin:<your password> https://grafana.example',
  'curl -s https://lb:6443/readyz; docker run -u 1000:1000 app',
  'mysql -u root -p shop',
  '| User | Password |\n| --- | --- |\n| admin | see Vault |',
  'PGPASSWORD="${DB_PASSWORD:?}" psql postgres://app:${DB_PASSWORD}@db',
  'kubectl create secret generic db --from-literal=password=$(cat pw)',
  'The password is in the vault, and the password is `$PASS`.',
  'kubectl create secret generic db --from-literal=password=$DB_PASSWORD',
  'docker login -u bob --password-stdin; mkdir -p a',
])('finds none in %s', (command) => {
  expect(reader.locateCredentials(command)).toEqual([]);
});

test('includes credentials when it’s told to', async () => {
  const [, data] = (await link(withCredentials, true)).split('#md=');
  expect(await decodeLabFileLink(data!)).toMatchObject({ text: withCredentials });
});

test.each(readdirSync('command/templates'))('the template %s has no credentials', (name) => {
  expect(reader.locateCredentials(readFileSync(`command/templates/${name}`, 'utf8'))).toEqual([]);
});

test('suggests the file as well if a chat may split the link', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  await link('# Short');
  expect(warn).not.toHaveBeenCalled();
  const noise = Buffer.from(crypto.getRandomValues(new Uint8Array(2_000))).toString('hex');
  expect((await link(`# Long\n\n${noise}`)).length).toBeGreaterThan(2_000);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(`Send ${file} too`));
});
