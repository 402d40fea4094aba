import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { describeLab } from '../../labs/host/markdown/lab-text.ts';
import { listCode } from '../../labs/markdown/containers.ts';
import type { MarkdownLab } from '../../labs/markdown/index.ts';
import { readPageText } from '../../labs/markdown/page-text.ts';
import type { CommandsNode } from '../../labs/markdown/text-node.ts';
import { runPlan } from '../../src/document/markdown/run-plan.ts';
import { fence, frontmatter, read, readPath } from './lab-files.ts';

const sample = readPath('tests/markdown/settings-sample.md');

function readWith(settings: object, ...body: string[]): MarkdownLab {
  return read(frontmatter(`quorate: ${JSON.stringify(settings)}`), ...body);
}

/** Each command in the order that it runs, with its host unless that's the workstation. */
function listRun({ closingBlocks }: MarkdownLab): string[] {
  return closingBlocks.flatMap(({ commands, hosts, mayFail }) =>
    hosts.flatMap((host) =>
      commands.map(({ text, waitSeconds }) =>
        [
          host !== 'workstation' && `${host}:`,
          waitSeconds && `[${waitSeconds}s]`,
          text,
          mayFail && '[fails]',
        ]
          .filter(Boolean)
          .join(' '),
      ),
    ),
  );
}

function blocksOf(lab: MarkdownLab): CommandsNode[] {
  return readPageText(lab).body.filter(
    (node) => typeof node !== 'string' && node.kind === 'commands',
  );
}

describe('the adapted sample', () => {
  test('keeps its meaning', () => {
    expect(listRun(sample)).toEqual([
      'kubectl get pods -n default',
      'cp-1: crictl ps',
      'ssh cp-1 hostname',
      'kubectl cordon worker-1',
      'worker-1: systemctl restart kubelet',
      'worker-1: systemctl is-active containerd',
      'worker-2: systemctl is-active containerd',
      '[30s] kubectl get pods -n default web [fails]',
      'cd /tmp',
      String.raw`kubectl annotate node worker-1 reason='it'\''s due'`,
      'kubectl uncordon worker-1',
    ]);
    expect(sample.manualSteps.map(({ line, text }) => [line, text])).toEqual([
      [47, 'terraform apply \\\n  -target=<node-name>'],
      [66, 'oc adm uncordon <node-name>'],
    ]);
    expect(sample.warnings).toEqual([]);
  });

  test('means the same after a word processor has saved it', () => {
    const text = readFileSync('tests/markdown/settings-sample.md', 'utf8')
      .replaceAll(/'(.*)'(?=[:\]])/g, '‘$1’')
      .replaceAll(/"(.*?)"/g, '“$1”')
      .replaceAll('\n', ' \r\n');
    expect(listRun(read(text))).toEqual(listRun(sample));
  });

  test('shows its values, hosts and manual steps in a terminal', () => {
    const { summary } = describeLab(sample);
    expect(summary).toMatch(/^Values filled in for this lab:\n\n +\$NAMESPACE → default\n/);
    expect(summary).toContain('# Filled in: <node-name>\nkubectl cordon worker-1');
    expect(summary).toContain('# On worker-1:\nsystemctl restart');
    expect(summary).toContain('The lab doesn’t have terraform.\nterraform apply');
  });

  test('shows them on the page', () => {
    expect(readPageText(sample).body[0]).toEqual({ kind: 'values', values: sample.values });
    expect(blocksOf(sample)[2]!.parts).toMatchObject([
      { text: 'kubectl cordon worker-1', fills: [{ start: 15, end: 23 }], hosts: ['workstation'] },
      { isCommand: false, manual: 'The lab doesn’t have terraform.' },
      { hosts: ['worker-1'] },
      { hosts: ['worker-1', 'worker-2'] },
      { text: 'sleep 30', isWait: true },
      { mayFail: true },
    ]);
  });

  test('pauses Run all at a manual step, and stops it at a failure', async () => {
    const ran: string[] = [];
    const run = (from: number, failing: number): ReturnType<typeof runPlan> =>
      runPlan(blocksOf(sample)[2]!, from, ({ at, host }) => {
        ran.push(`${at} ${host}`);
        return Promise.resolve(at !== failing);
      });
    const pause = await run(0, 5);
    expect(pause?.message).toContain('is a manual step');
    expect(ran.splice(0)).toEqual(['0 workstation']);
    expect(await run(pause!.resumeAt!, 5)).toBeUndefined();
    expect(ran.join()).toBe('2 worker-1,3 worker-1,3 worker-2,4 workstation,5 workstation');
    expect((await run(2, 2))?.message).toContain('kubelet” failed on worker-1');
  });
});

test.each<[string, object, string, string[]]>([
  ['a value is filled in once', { values: { A: 'B', B: 'C' } }, fence('sh', 'a A B'), ['a B C']],
  [
    'a placeholder is a whole word, and not a variable’s name',
    { values: { N: 'x', $V: 'y' } },
    fence('sh', 'export N=N', 'a NO ON $N ${N} N=1 b-N $VV \\$V # N'),
    ['export N=x', 'a NO ON $N ${N} x=1 b-x $VV \\$V # N'],
  ],
  [
    'the longest placeholder wins',
    { values: { m: '1', 'm.x': '2' } },
    fence('sh', 'a m.x m'),
    ['a 2 1'],
  ],
  [
    'a value doesn’t join a variable',
    { values: { '<x>': 'y' } },
    fence('sh', 'a $B<x>'),
    ['a ${B}y'],
  ],
  [
    'a variable’s value replaces its default',
    { values: { $V: 'y' } },
    fence('sh', 'a ${V:-b} ${V:?unset}'),
    ['a y y'],
  ],
  [
    'a placeholder may hold a quote',
    { values: { "<it's>": 'y' } },
    fence('sh', "a <it's>", 'b'),
    ['a y', 'b'],
  ],
  [
    'output lasts until a command',
    {
      commands: [
        { match: 'b', as: 'output' },
        { match: 'd', as: 'command' },
      ],
    },
    fence('sh', 'a', 'b', 'c', 'd', 'e'),
    ['a', 'd', 'e'],
  ],
  [
    'among prompts, a rule adds one command',
    { commands: [{ match: 'b', as: 'command' }] },
    fence('sh', '$ a', 'b', 'c', '$ d'),
    ['a', 'b', 'd'],
  ],
  [
    'a rule with an occurrence wins a tie',
    {
      commands: [
        { match: 'a', on: 'lb' },
        { match: 'a', occurrence: 2, on: ['cp-1'] },
      ],
    },
    fence('sh', 'a', 'a'),
    ['lb: a', 'cp-1: a'],
  ],
  [
    'a block finishes on one host before the next',
    { commands: [{ match: 'a', fails: true }] },
    fence('sh on=worker', 'a', 'b'),
    ['worker-1: a [fails]', 'worker-1: b', 'worker-2: a [fails]', 'worker-2: b'],
  ],
  [
    'an ssh session overrides prompts',
    { values: { '<m>': 'cp-1' } },
    fence('sh', '$ ssh <m>', 'root@cp-1:~# a'),
    ['ssh cp-1', 'a'],
  ],
  ['a listed prompt needs a space', { prompts: ['%'] }, fence('', '% a', '%CPU'), ['a']],
  [
    'markup in a fence is left alone',
    {},
    fence('md', '{{< highlight sh >}}', 'a', '{{< /highlight >}}'),
    [],
  ],
])('%s', (_, settings, body, expected) => {
  expect(listRun(readWith(settings, body))).toEqual(expected);
});

test('a value that only a solution or a check uses isn’t shown', () => {
  const { steps, values } = readWith(
    { values: { X: 'y' } },
    fence('sh solution', 'a X'),
    fence('sh check', 'b X'),
  );
  expect(values).toEqual([]);
  expect(steps[0]!.checks[0]!.commands[0]!.text).toBe('b y');
});

test('a solution lists its manual steps', () => {
  const settings = { commands: [{ match: 'b', manual: 'Why.' }] };
  const lab = readWith(settings, fence('sh solution', 'a', 'b', 'c'), fence('sh check', 'b'));
  expect(describeLab(lab).steps[0]!.solution).toEqual([
    'a',
    '# Manual step, not run: b (Why.)',
    'c',
  ]);
});

const indented = fence('sh', 'ls /').replaceAll(/^/gm, '    ');

test.each([
  ['Hugo', '{{< tabs >}}', `{{% tab name="NAME" %}}\n${indented}\n{{% /tab %}}`, '{{< /tabs >}}'],
  ['Hugo code', '1. Do', '    {{< tab name="NAME" codelang="sh" >}}\nls /\n    {{< /tab >}}', ''],
  [
    'Docsy',
    '{{< tabpane lang="sh" >}}',
    '{{< tab "NAME" >}}\nls /\n{{< /tab >}}',
    '{{< /tabpane >}}',
  ],
  ['MkDocs', '', `=== "NAME"\n${indented}\n`, ''],
  [
    'Docusaurus',
    "import Tabs from '@theme/Tabs';\n\n<Tabs\n  groupId='a'>",
    `  <TabItem value="a" label="NAME">\n${indented}\n  </TabItem>`,
    '</Tabs>',
  ],
])('%s tabs are read with settings, and get a warning without', (_, before, tab, after) => {
  const body = [before, tab.replace('NAME', 'One'), tab.replace('NAME', 'Two'), after].join('\n');
  const lab = readWith({}, body);
  expect([listRun(lab), lab.warnings]).toEqual([['ls /', 'ls /'], []]);
  const page = JSON.stringify(readPageText(lab));
  expect(page).toMatch(/Tab: One.*Tab: Two/);
  expect(page).not.toMatch(/\{\{|===|Tabs|TabItem/);
  const tabs = listCode(`${body}\n\nOr:\n\n${body}`.split('\n'), 1).map((code) => code.tab!);
  expect(tabs.map(({ group }) => group === tabs[0]!.group)).toEqual([true, true, false, false]);
  expect(listRun(read(body))).toEqual([]);
  expect(read(body).warnings[0]!.message).toContain('`quorate adapt`');
});

test.each([
  `!!! note\n${indented}`,
  '!!! note\n\n    kubectl get nodes',
  `<details>\n<summary>More</summary>\n${indented}\n</details>`,
  '{{< highlight bash "linenos=table" >}}\nls /\n{{< /highlight >}}',
])('the command in %j is read with settings', (body) => {
  const lab = readWith({}, body);
  expect([listRun(lab).length, lab.warnings]).toEqual([1, []]);
  expect(JSON.stringify(readPageText(lab))).toContain('"isCommand":true');
});
