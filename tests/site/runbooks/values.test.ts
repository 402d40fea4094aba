import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatMarkdown } from '../../../src/runbooks/page/format-markdown.ts';
import { describePage } from '../../../src/runbooks/page/page-data.ts';
import { formatSections, readRunbook, readRunbooks } from '../../../src/runbooks/runbooks.ts';
import { externalSystemd } from '../../../src/runbooks/topologies.ts';
import { fields, readEntries } from '../../../src/runbooks/values/fields.ts';
import {
  BLOCK,
  FIELD,
  fillBlock,
  listLacking,
  quoteValues,
} from '../../../src/runbooks/values/fill.ts';
import { nameHosts } from '../../../src/runbooks/values/name-hosts.ts';

const PEERS = 'a=https://192.0.2.1:2380,b=https://192.0.2.2:2380,c=https://192.0.2.3:2380';
const TOKEN = 'abcdef.0123456789abcdef';
const HASH = `--discovery-token-ca-cert-hash sha256:${'12'.repeat(32)}`;
const JOIN = `kubeadm join lb:6443 --token ${TOKEN} ${HASH}`;
const GOOD: Readonly<Record<string, string>> = {
  PEERS,
  NEW_PEERS: PEERS,
  CLUSTER: PEERS,
  DATA: '/srv/etcd',
  BUMP: '2000000000',
  VERSION: '1.36.3',
  PATCHES: '/srv/patches',
  LOST: '192.0.2.9',
  FAILED: 'c',
  MEMBER: 'c',
  NODE: 'c',
  NEW_NODE: 'c',
  SNAPSHOT: '/srv/backup.db',
  DISCARD_NEWER: 'a,b',
  POWERED_OFF: 'yes',
  SKIP_HASH_CHECK: 'true',
  JOIN,
};
const typed = Object.keys(fields).filter((name) => fields[name]!.control !== 'checkbox');

function enter(variable: string, text: string): string {
  const { errors, values } = readEntries({ PEERS, NEW_PEERS: PEERS, [variable]: text });
  return values[variable] ?? `wrong: ${errors[variable]}`;
}

describe.each(typed)('%s', (variable) => {
  const good = GOOD[variable]!;

  test.each([`${good}\n`, `${good}\r\n`, `\ufeff${good}`, `\t${good}\u00a0`])(
    'ignores the white space in %j',
    (text) => expect(enter(variable, text)).toBe(good),
  );

  test.each([
    ...['$(id)', '`id`', ';id', '&', '|id', '>x', "'", '"', '\\x', '*', '!x', '\u200b'].map(
      (end) => good + end,
    ),
    `“${good}”`,
    'x'.repeat(1_000_000),
  ])('refuses bad value %#', (text) => expect(enter(variable, text)).toMatch(/^wrong: .{9,160}$/));
});

test.each([
  ['PEERS', '    - --initial-advertise-peer-urls=https://192.0.2.1:2380\r\n    - --name=a', 'a='],
  ['PEERS', '--name a\n--initial-advertise-peer-urls https://192.0.2.1:2380', 'a=https://192'],
  ['PEERS', 'a=https://[fd00::1]:2380\nb=https://b.example:2380', '[fd00::1]:2380,b=https://b'],
  ['PEERS', 'a=https://fd00::1:2380', 'wrong: “https://fd00::1:2380” isn’t a peer URL'],
  ['PEERS', 'a=https://192.0.2.256:2380', 'wrong: “https://192.0.2.256:2380” isn’t'],
  ['PEERS', 'a=https://192.0.2:2380', 'wrong: “https://192.0.2:2380” isn’t'],
  ['PEERS', 'a=https://192.0.2.1:2379', 'is a client URL'],
  ['PEERS', 'a=192.0.2.1', 'wrong: “a” has no peer URL'],
  ['PEERS', ',', 'wrong: '],
  ['PEERS', `${PEERS},d=https://192.0.2.1:2380`, 'is listed twice'],
  ['CLUSTER', `Member 1 added\n\nETCD_NAME="c"\nETCD_INITIAL_CLUSTER="${PEERS}"\nX="y"`, PEERS],
  ['LOST', '192.0.2.9, fd00::2', '192.0.2.9,[fd00::2]'],
  ['LOST', '192.0.2.2', 'wrong: 192.0.2.2 is b, which you listed as left.'],
  ['FAILED', 'd', 'wrong: “d” isn’t one of your members: a, b, c.'],
  ['NODE', 'a b', 'wrong: A name can’t contain a space.'],
  ['NODE', '--all', 'wrong: A name starts and ends with a letter or a digit.'],
  ['DATA', '/', 'wrong: Enter the whole path'],
  ['DATA', '/my data', 'wrong: A path on this page can’t contain a space.'],
  ['VERSION', 'Server Version: v1.36.3', '1.36.3'],
  ['VERSION', '1.3.7', 'wrong: Kubernetes has no packages for “1.3.7”'],
  ['VERSION', '1.370.0', 'wrong: Kubernetes has no packages'],
  ['VERSION', '1.36.03', 'wrong: Kubernetes has no packages'],
  ['VERSION', '1.37.0', '1.37.0'],
  ['VERSION', '1.33.10', '1.33.10'],
  [
    'CLUSTER',
    'c=https://192.0.2.3:2380,x=https://198.51.100.1:2380',
    'wrong: “x” isn’t in your list',
  ],
  ['NEW_PEERS', 'a=https://198.51.100.1:2380', 'wrong: None of these is in your first list'],
  ['PEERS', 'NAME=https://IP:2380', 'wrong: “https://IP:2380” isn’t a peer URL'],
  ['CLUSTER', 'a=https://192.0.2.9:2380', 'wrong: Your list of members has a at https://192.0.2.1'],
  ['SNAPSHOT', '/srv/etcd-08:00+01:00.db', '/srv/etcd-08:00+01:00.db'],
  ['SNAPSHOT', '/srv/a.db /srv/b.db', 'wrong: Enter only one path.'],
  ['CLUSTER', 'c=https://192.0.2.3:2380', 'wrong: Paste the whole line'],
  ['JOIN', `sudo ${JOIN}`, JOIN],
  ['JOIN', JOIN.slice(0, -1), 'wrong: The command is cut short'],
  ['JOIN', JOIN.replace(' --disc', ' \\\r\n\t--disc'), JOIN],
  ['JOIN', `kubeadm join lb:6443 --token ${TOKEN}`, 'wrong: The command is cut short'],
])('%s reads %j', (variable, text, expected) => {
  const result = enter(variable, text);
  expect(result).toContain(expected);
  expect(result.startsWith('wrong')).toBe(/^wrong|is a client|is listed/.test(expected));
});

test('a second list of members isn’t overwritten by the first', () => {
  const { sections } = readRunbook('replace-host', externalSystemd);
  const { text } = sections.find(({ anchor }) => anchor === 'add-the-new-host-to-peers')!;
  const words = { PEERS: 'first', NEW_PEERS: 'second', DATA: '/srv/etcd' };
  const filled = [...text.matchAll(BLOCK)].map(([, , code]) => fillBlock(code!, words)).join('');
  expect(filled.match(/^\w*PEERS=.*/gm)).toEqual(['NEW_PEERS=second', 'PEERS=${NEW_PEERS:?}']);
});

test('a data directory loses the slash that would put its copies inside it', () => {
  expect(enter('DATA', '--data-dir /srv/etcd/')).toBe('/srv/etcd');
});

test('whatever a field accepts has no character that a shell or sed would act on', () => {
  const text = fc.tuple(fc.constantFrom(...typed), fc.nat(80), fc.string({ maxLength: 3 }));
  const property = fc.property(text, ([variable, at, inserted]) => {
    const good = GOOD[variable]!;
    const result = enter(variable, good.slice(0, at) + inserted + good.slice(at));
    expect(result).toMatch(
      variable === 'JOIN' ? /^wrong|^[\w.:=/, [\]-]+$/ : /^wrong|^[\w.:=/,@+-]+$/,
    );
  });
  fc.assert(property, { numRuns: 2_000 });
});

test('Bash reads a quoted value as its text', () => {
  const value = `it's $(echo ran) \`echo ran\` "[::1]" * \n`;
  const block = fillBlock('NODE=\nprintf %s "$NODE"\n', quoteValues({ NODE: value }));
  expect(spawnSync('bash', ['-c', block], { encoding: 'utf8' }).stdout).toBe(value);
});

describe.each(readRunbooks())('$slug', ({ sections, slug }) => {
  const text = formatSections(sections);
  const names = [...text.matchAll(FIELD)].map(([, variable]) => variable!);
  const blocks = [...text.matchAll(BLOCK)].map(({ 2: code, index }) => ({ code: code!, index }));

  test('has a field above each block that needs one, and no plausible value', () => {
    for (const { code, index } of blocks) {
      const above = [...text.slice(0, index).matchAll(FIELD)].map(([, name]) => name!);
      const entries = readEntries(Object.fromEntries(above.map((name) => [name, GOOD[name]!])));
      expect(listLacking(code, entries), code).toEqual([]);
      expect(fillBlock(code, quoteValues(entries.values))).not.toMatch(/^\w+=$/m);
      if (/^\w+=$/m.test(code)) expect(listLacking(code, readEntries({}))).not.toEqual([]);
    }
    expect(text).not.toMatch(/\b\d+\.\d+\.\d+\.\d+\b|\b(?:cp|etcd|worker)-\d\b/);
  });

  test('uses each of its fields', () => {
    const code = blocks.map((block) => block.code).join('');
    // A part's own field may only name the host in its blocks' titles.
    const isInTitle = (name: string): boolean =>
      name === 'NODE' && slug.endsWith('/renew-certificates');
    for (const name of names.filter((one) => !isInTitle(one)))
      expect(code).toMatch(new RegExp(`^${name}=`, 'm'));
  });
});

test('a block shows each value that it uses, and isn’t ready while one is wrong', () => {
  const code = 'BUMP=1000000000\necho "${DATA:?}" "$BUMP" "${NODE:?}"\n';
  const texts = { DATA: '/srv/etcd', NODE: 'a', VERSION: '1.36.3' };
  const entries = readEntries(texts);
  // DATA stays as preflight checked it on each host.
  expect(fillBlock(code, quoteValues(entries.values))).toBe(`NODE=a\n${code}`);
  expect(listLacking(code, entries)).toEqual([]);
  expect(listLacking(code, readEntries({}))).toEqual(['DATA', 'NODE']);
  expect(listLacking(code, readEntries({ ...texts, BUMP: '2e9' }))).toEqual(['BUMP']);
});

test.each([
  ['Every etcd host, survivors last', {}, 'Every etcd host (a, b, c), survivors last'],
  ['One healthy etcd host', { FAILED: 'b' }, 'One healthy etcd host (a or c)'],
  ['The failed host', { FAILED: 'b' }, 'The failed host (b)'],
  ['Every remaining etcd host', { FAILED: 'b' }, 'Every remaining etcd host (a, c)'],
  ['Every remaining etcd host', {}, 'Every remaining etcd host'],
  ['Every surviving etcd host', {}, 'Every surviving etcd host'],
  ['Every control-plane node', {}, 'Every control-plane node'],
  ['The node', { NODE: 'b' }, 'The node (b)'],
  ['The node', {}, 'The node'],
  ['One healthy etcd host', {}, 'One healthy etcd host'],
  ['One etcd host', { NODE: 'b' }, 'One etcd host'],
])('with external etcd, “%s” and %j become “%s”', (title, values, expected) => {
  const surroundings = { isStacked: false, victim: 'FAILED', absent: [] };
  expect(nameHosts(title, { PEERS, ...values }, surroundings)).toBe(expected);
});

describe('the Markdown', () => {
  const site = 'https://learn.example/k8s';

  test('has the values, the hosts, the ticks and links that work elsewhere', () => {
    const page = describePage(readRunbook('replace-member', externalSystemd));
    const doneOn = [{ host: 'c', step: 'stop-the-failed-member' }];
    const markdown = formatMarkdown(
      page,
      { texts: GOOD, done: ['find-the-failed-member'], doneOn },
      site,
    );
    expect(markdown).toContain('**The failed member’s name:** `c`');
    expect(markdown).toContain('**Run on:** The failed host (c)\n\n```sh\nFAILED=c\n');
    expect(markdown.match(/^#.*\(done.*/gm)).toEqual([
      '### 4. Find the failed member (done)',
      '### 5. Stop the failed member (done for c)',
    ]);
    expect(markdown).toContain(`](${site}/reference/runbooks/replace-host/external-systemd/)`);
    expect(markdown).not.toMatch(/\]\([/#]|<!--|^\w+=$/m);
  });

  test('leaves out the join command', () => {
    const page = describePage(readRunbook('add-worker'));
    const markdown = formatMarkdown(page, { texts: GOOD, done: [], doneOn: [] }, site);
    expect(markdown).toContain('\nJOIN=\nPATCHES=/srv/patches\n');
    expect(markdown).not.toContain(TOKEN);
  });
});
