import { describe, expect, test } from 'vitest';
import { readPageSource } from '../../../src/curriculum/page-files.ts';
import { formatSections, readRunbooks } from '../../../src/runbooks/runbooks.ts';
import { readBlocks } from './blocks.ts';
import { backUpAndDiverge, expectRestored } from './runbook-checks.ts';
import { RunbookCluster } from './runbook.ts';

const runbooks = readRunbooks();

test('a single control-plane node is backed up and rolled back', () => {
  const cluster = new RunbookCluster('single node');
  backUpAndDiverge(cluster);
  cluster.follow('roll-back');
  expectRestored(cluster);
});

/** Any more, and a reader can't check the page before running it. */
const MAX_VISIBLE_SHELL_LINES = 60;
/** For each function that a step defines. */
const MAX_FUNCTION_LINES = 8;
const FUNCTION = /^\w+\(\) \($[^]*?^\)\n/gm;
/** The page fills these in. */
const EMPTY_VALUE = /^\w+=\n/gm;

/** A variable's or a function's, which changes nothing on the host, or the set-up's tests. */
const DEFINITION = /^(export )?[A-Z_]+=|^\w+\(\) |^: "\$\{(BASH_VERSION|PEERS):/;

/** A command that can time out, and the start of the advice for it. */
const WAITS: readonly (readonly [RegExp, string])[] = [
  [/member promote/, '**`member promote`'],
  [/member add/, '**`member add`'],
  [/readyz/, '**An API server'],
  [/kubectl drain|rollout status/, '**A rollout or a drain'],
  [/Ready=Unknown/, '**A dead node'],
];

describe.each(runbooks)('$slug', (runbook) => {
  const { sections, topology } = runbook;
  const text = formatSections(sections);
  const blocks = readBlocks(runbook, `${sections[0]!.anchor}..${sections.at(-1)!.anchor}`);

  test('is one straight path, with only its own topology’s steps', () => {
    const anchors = sections.map(({ anchor }) => anchor);
    expect(anchors.slice(0, 3)).toEqual(['when-to-use-it', 'what-it-destroys', 'set-up']);
    expect(anchors).toContain('how-to-go-back');
    expect(anchors).toEqual([...new Set(anchors)]);
    expect(text).not.toMatch(
      /\bsteps? B?\d|\b(?:go back to|continue at|repeat step)\s(?!the)|<!-- (?!field |skip: )/i,
    );
    for (const [, anchor] of text.matchAll(/\]\(#(.*?)\)/g)) expect(anchors).toContain(anchor);
    const other = topology.tags.includes('systemd') ? 'stop_pods etcd' : 'systemctl stop etcd';
    expect(text).not.toContain(other);
    if (topology.name === 'stacked') expect(text).not.toMatch(/title=".*etcd host/);
  });

  test('shows the values to fill in, and warns before a block that ends processes', () => {
    const folds = text.match(/<details>.*?<\/details>/gs)?.join('\n') ?? '';
    expect(folds).not.toMatch(/^(?:PEERS|LOST|DATA|BUMP|VERSION|PATCHES)=/m);
    for (const section of sections) {
      const visible = section.text.replaceAll(/<details>.*?<\/details>/gs, '');
      const at = visible.search(/(?:^ *|&& )(?:stop_pods|end_control_plane) /m);
      if (at !== -1) expect(visible.slice(0, at)).toContain('every process with the same command');
    }
  });

  test('has a preflight step, and little enough shell to read with its folds closed', () => {
    expect(blocks.map(({ commands }) => commands)).toContainEqual(['preflight']);
    const visible = text.replaceAll(/<details>.*?<\/details>/gs, '');
    const code = visible.match(/(?<=^```sh.*\n)[^]*?(?=^```)/gm)!.join('');
    const countLines = (shell: string): number => shell.match(/^.+/gm)!.length;
    const commands = code.replaceAll(FUNCTION, '').replaceAll(EMPTY_VALUE, '');
    expect(countLines(commands)).toBeLessThanOrEqual(MAX_VISIBLE_SHELL_LINES);
    for (const definition of code.match(FUNCTION) ?? []) {
      expect(countLines(definition), definition).toBeLessThanOrEqual(MAX_FUNCTION_LINES);
    }
  });

  test('gives advice on a wait only if it has that wait', () => {
    const [, advice] = text.split('## If a wait gives up\n');
    if (advice === undefined) return;
    const commands = blocks.flatMap((block) => block.commands).join('\n');
    expect(advice, 'at least one cause').toMatch(/^\*\*/m);
    for (const [command, cause] of WAITS) {
      expect(advice.includes(cause), cause).toBe(command.test(commands));
    }
  });

  test('names each block’s hosts and result, and stops a block at its first failure', () => {
    for (const { after, commands, title } of blocks) {
      expect(title).toMatch(/^(?:The|One|Every) /);
      expect(after, title).toMatch(/^\n\n\*\*Expect\*\* /);
      // A shell runs every pasted command, whether or not the one before it failed.
      for (const command of commands.slice(0, -1)) expect(command).toMatch(DEFINITION);
      expect(commands.at(-1)).toMatch(/^\( set -euo pipefail\n|^[^(]/);
      // Inside an `if`, a failed request looks like an empty list.
      expect(commands.join('\n')).not.toMatch(/\bif (?:etcdctl|kubectl) [^;]*\|/);
    }
  });
});

test('every page that looks for a failed member or an alarm says what to do about CORRUPT', () => {
  const texts = runbooks.map(({ sections }) => formatSections(sections));
  const pages = texts.filter((text) =>
    /Find the failed member|Choose a runbook|alarm list/.test(text),
  );
  expect(pages).not.toEqual([]);
  expect(pages.filter((text) => !text.includes('#if-etcd-raises-a-corrupt-alarm'))).toHaveLength(0);
});

test('every restore says first that the old data may need room on the root disk', () => {
  const texts = runbooks.map(({ sections }) => formatSections(sections));
  const pages = texts.filter((text) => text.includes('etcdutl snapshot restore /root'));
  expect(pages).not.toEqual([]);
  for (const text of pages) expect(text.split('## Set up')[0]).toMatch(/on the\sroot\sdisk/);
});

test('no drain deletes emptyDir data unless the reader adds the flag', () => {
  const texts = runbooks.map(({ sections }) => formatSections(sections));
  const drains = texts.flatMap((text) => text.match(/kubectl drain ".*/g) ?? []);
  expect(drains).not.toEqual([]);
  expect(drains.join()).not.toContain('--delete-emptydir-data');
});

test('each list offers all of its runbooks', () => {
  for (const index of new Set(runbooks.map((runbook) => runbook.index))) {
    const offered = readPageSource(index).match(/(?<=<Choice name=")[\w-]+/g)!;
    const names = runbooks.filter((runbook) => runbook.index === index).map(({ name }) => name);
    expect(offered.toSorted()).toEqual([...new Set(names)].toSorted());
  }
});

test('lost hosts aren’t filled in as members, and a snapshot is copied before it’s used', () => {
  for (const { name, sections } of runbooks) {
    const text = formatSections(sections);
    expect(text.includes('PEERS The members that are left'), name).toBe(
      name.endsWith('-lost-hosts'),
    );
    const steps = text.slice(text.indexOf('Run the preflight checks'));
    const firstUse = steps.indexOf('snapshot status /root/snapshot.db');
    if (firstUse !== -1)
      expect(steps.slice(0, firstUse), name).toMatch(/ copy_snapshot "|^copy_snapshot "/m);
  }
});

test('a cluster of three is led to replace both of its lost hosts', () => {
  const pages = runbooks.filter(({ name }) => name.endsWith('-lost-hosts'));
  expect(pages).toHaveLength(6);
  for (const { sections, slug, topology } of pages) {
    const link =
      topology.name === 'stacked'
        ? '/add-control-plane-node/)'
        : `/replace-host/${topology.name}/#add-the-new-host)`;
    const parts = sections.filter(({ text }) => text.includes(link)).map(({ anchor }) => anchor);
    expect(parts, slug).toEqual(['replace-the-lost-hosts', 'replace-another-lost-host']);
  }
});

test('an upgrade waits for a control-plane node’s API server after its kubelet restarts', () => {
  const upgrade = runbooks.find(({ name }) => name === 'upgrade')!;
  const blocks = readBlocks(upgrade, 'upgrade-the-control-plane-nodes-kubelets');
  expect(blocks.flatMap(({ commands }) => commands).join('\n')).toMatch(
    /restart kubelet.*retry kubectl --server=\S+NODE\S+ get --raw \/readyz/s,
  );
});

test.each([
  ['kubeadm token create --ttl 1h --print-join-command --certificate-key', 'joined as a worker'],
  ['mv /etc/kubernetes/stopped/kube-{', 'If it says <code>cannot stat</code>'],
  ['etcdctl member promote', 'error validating peerURLs'],
])('every page that runs `%s` says how to recover from a bad paste', (command, advice) => {
  const texts = runbooks.map(({ sections }) => formatSections(sections));
  const pages = texts.filter((text) => text.includes(command));
  expect(pages).not.toEqual([]);
  expect(pages.filter((text) => !text.includes(advice))).toHaveLength(0);
});

// A new runbook needs a test in this folder, or a rehearsal.
test('there is no untested runbook', () => {
  expect([...new Set(runbooks.map(({ name }) => name))].toSorted()).toEqual([
    'add-control-plane-node',
    'add-worker',
    'back-up',
    'check-health',
    'recover-diverged',
    'recover-from-nospace',
    'recover-quorum',
    'recover-quorum-lost-hosts',
    'remove-control-plane-node',
    'remove-dead-control-plane-node',
    'remove-dead-worker',
    'remove-worker',
    'renew-certificates',
    'renew-expired-certificates',
    'replace-host',
    'replace-member',
    'restore',
    'restore-lost-hosts',
    'roll-back',
    'upgrade',
  ]);
});
