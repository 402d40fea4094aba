// Which of the commands that don't run leave the procedure untested.
import { expect, test } from 'vitest';
import { checkUntested, findUntestedLines } from '../../labs/host/markdown/untested.ts';
import { adaptRunbook } from '../../labs/adapt/index.ts';
import { fence, frontmatter, read } from './lab-files.ts';

test.each([
  ['etcdctl snapshot restore a.db', true],
  ['./restore.sh', true],
  ['sudo vi /etc/kubernetes/manifests/etcd.yaml', true],
  ['kubectl -n get delete pod a', true],
  ['kubectl get pods -o name | xargs kubectl delete', true],
  ['kubectl get cm a -o yaml > a.yaml', true],
  ['ssh cp-1 docker stop etcd', true],
  ['watch kubectl delete pod a', true],
  ['kubectl -n shop get pods -w', false],
  ['watch -n 1 kubectl get pods', false],
  ['ssh cp-1 sudo journalctl -fu kubelet 2>/dev/null | grep error', false],
  ['docker ps', false],
  ['sum(rate(errors_total[5m]))', false],
])('the manual step `%s` is essential: %s', (text, isEssential) => {
  const settings = `quorate: { commands: [{ match: '${text}', manual: Not here. }] }`;
  const lab = read(frontmatter(settings), fence('sh', text));
  expect(findUntestedLines(lab)).toEqual(isEssential ? [5] : []);
});

test('`skip` blocks and inline code count, unless a check follows them', () => {
  const parts = [
    fence('sh skip', '$ terraform apply'),
    fence('sh skip', 'kubectl get pods -w'),
    'Then run `systemctl restart kubelet`.',
  ];
  expect(findUntestedLines(read(...parts))).toEqual([1, 7]);
  expect(findUntestedLines(read(...parts, fence('sh check', 'true')))).toEqual([]);
});

test('a comment with a reason covers its own section, and no other', () => {
  const settings = frontmatter('quorate: { commands: [{ match: rsync, manual: No rsync. }] }');
  const commands = [
    fence('sh', 'rsync a b'),
    fence('sh skip', 'terraform apply'),
    'Then run `systemctl restart kubelet`.',
  ];
  const section = (comment: string): string[] => ['## Step', ...commands, '', comment];
  const lab = read(
    settings,
    ...section('<!-- skip: -->'),
    ...section('<!-- skip: It needs our cloud. -->'),
    ...section('`<!-- skip: This is only text. -->`'),
  );
  expect(findUntestedLines(lab)).toEqual([6, 8, 11, 26, 28, 31]);
});

test.each([
  ['## Step\n<!-- skip -->', 'line 2 needs a colon and your own reason'],
  ['## Step\n<!-- skip: REASON -->', 'line 2 needs a colon and your own reason'],
  ['## Step\n<!-- skip no cloud -->', 'line 2 needs a colon and your own reason'],
  ['## First\n<!-- skip: No cloud. -->\n\n## Step', 'line 2 is above this section’s heading'],
])('%j is told what’s wrong with its comment', (start, advice) => {
  const { errors } = checkUntested(read(start, fence('sh skip', 'terraform apply')));
  expect(errors.map(({ message }) => message)).toEqual([expect.stringContaining(advice)]);
});

test('the commands in another tab are alternatives', () => {
  const tab = (label: string, text: string): string =>
    `=== "${label}"\n\n${fence('sh', text).replaceAll(/^/gm, '    ')}\n`;
  const lab = read(adaptRunbook(tab('Debian', 'apt-get update') + tab('RHEL', 'yum update')).text);
  expect([lab.manualSteps.length, findUntestedLines(lab)]).toEqual([1, []]);
});
