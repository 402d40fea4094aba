import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readLabFile } from '../../labs/markdown/index.ts';
import { HOME } from '../../src/lab/files/paths.ts';
import { sampled } from '../sampling.ts';
import { describeError, examples, fence, frontmatter, read, readPath } from './lab-files.ts';

function commandsOf(...lines: string[]): string[] {
  return read(...lines).closingBlocks.flatMap(({ commands }) => commands.map(({ text }) => text));
}

function errorOf(file: string | Uint8Array): string {
  try {
    readLabFile(Buffer.from(file), 'untitled');
    return '';
  } catch (error) {
    return describeError(error);
  }
}

describe('a lab', () => {
  const lab = readPath('tests/markdown/examples/lost-quorum.md');

  test('has a step for each section with a check, and knows the line of each command', () => {
    expect(lab.steps.map(({ id }) => id)).toEqual(['restore-the-quorum', 'restore-redundancy']);
    expect(lab.setup.map(({ line }) => line)).toEqual([9, 10]);
    expect(lab.steps[1]).toMatchObject({
      blocks: [{ commands: [{ line: 41, text: 'ssh etcd-3 systemctl start etcd' }] }],
      checks: [{ message: 'Not every etcd member is healthy yet.' }],
    });
  });

  test('keeps checks, solutions and hints out of the visible text', () => {
    const { hints, text } = lab.steps[0]!;
    expect(hints).toEqual(['Two of three members are a majority.']);
    expect(text).toMatch(/^Find out[^]*is-active[^]*to work again\.$/);
    expect(lab.opening).toMatch(/^Production has .* two of them\.$/);
  });

  test('gives sections with the same heading different ids', () => {
    const section = `## Wait\n${fence('sh check', 'true')}`;
    expect(read(section, section).steps.map(({ id }) => id)).toEqual(['wait', 'wait-2']);
  });

  test('shows a section without a check together with the next step', () => {
    const check = fence('sh check', 'true');
    const { closing, steps } = read('## A', check, '## B', fence('sh', 'b'), '## C', check, '## D');
    expect(steps[1]).toMatchObject({ text: '## B\n```sh\nb\n```\n## C', blocks: [{ line: 6 }] });
    expect(closing).toBe('## D');
  });

  test('takes its title from the frontmatter, then its first heading, then its file name', () => {
    const files = [`${frontmatter('title: A')}\n# B`, '# B', 'text'];
    expect(files.map((file) => read(file).title)).toEqual(['A', 'B', 'untitled']);
  });

  test('ignores the frontmatter and fence options of other tools', () => {
    const other = frontmatter('type: docs', 'time: 5', 'steps: [a]', 'version: 2', 'tags: [a]');
    expect(commandsOf(other, fence('bash {1,3} showLineNumbers title="Try it"', 'a'))).toEqual([
      'a',
    ]);
  });
});

test('an incident shows only its ticket, and keeps its debrief for the end', () => {
  const { closing, files, opening, steps } = readPath('tests/markdown/examples/checkout-down.md');
  expect(opening).toMatch(/^Since this morning's release, .*`Running`\.$/);
  expect(Object.keys(files)).toEqual([`${HOME}/checkout.yaml`]);
  expect(steps).toHaveLength(1);
  expect(closing).toMatch(/^## Debrief\n\nThe release changed/);
});

test.each<[string, string, string[]]>([
  ['prompts and output', fence('console', '$ a', "it's out", '$ b \\', '> c'), ['a', 'b \\\nc']],
  ['only output', fence('console', 'NAME   AGE', 'web-1  5m'), []],
  ['no prompt', fence('console', 'A_B=1 a', 'b'), ['A_B=1 a', 'b']],
  ['no language', fence('', 'A=3 etcdctl get a'), ['A=3 etcdctl get a']],
  ['a variable first', fence('', 'export A=1', 'kubectl get a'), ['export A=1', 'kubectl get a']],
  ['a slash in its caption', fence('sh title="Cordon/drain"', 'a'), ['a']],
  ['host prompts', fence('sh', 'root@cp-1:~# a', 'out', '[me@cp-1 ~]$ b'), ['a', 'b']],
  ['a root prompt', fence('console', '# a comment', '# kubeadm reset', 'out'), ['kubeadm reset']],
  ['a commented-out command', fence('sh', '# kubeadm reset', 'a'), ['a']],
  ['a space after a backslash', fence('sh', 'a \\ ', '  b'), ['a \\\n  b']],
  ['a loop', fence('sh', 'for a in 1; do', '\tb', 'done', 'c'), ['for a in 1; do\n\tb\ndone', 'c']],
  [
    'a here-document',
    fence('sh', 'a <<E', '$ b', '', '# c', 'E ', 'd'),
    ['a <<E\n$ b\n\n# c\nE', 'd'],
  ],
  ['extra indentation', fence('sh', '  a <<E', '    b', '  E'), ['a <<E\n  b\nE']],
  ['tildes', '~~~Bash\na\n~~~', ['a']],
  ['a list and a quote', '1. x\n\n   ```sh\n   a\n   ```\n\n> ```sh\n> b\n> ```', ['a', 'b']],
  ['an indented block', 'x\n\n    kubectl get pods\n\ny\n\n    NAME READY', ['kubectl get pods']],
  ['a MkDocs note', '!!! note\n\n    ```sh\n    a\n    ```', ['a']],
  ['curly quotes', fence('sh', 'a “b c” -o x=’{“d”}’'), [`a "b c" -o x='{"d"}'`]],
  ['apostrophes', fence('sh', `a 'it’s “b”' # it’s`), [`a 'it’s “b”' # it’s`]],
  ['dashes', fence('sh', 'a –n b —all\u00a0"c –d"'), ['a -n b --all "c –d"']],
  ['an HTML comment', `<!--\n${fence('sh', 'a')}\n-->`, []],
  ['a hint', '> [!TIP]\n> ```sh\n> a\n> ```', []],
  ['skip', fence('sh skip', 'a'), []],
  ['an escape sequence', fence('sh', 'a\u001b[201~\u0003b'), ['ab']],
])('commands are read from a block with %s', (_, file, commands) => {
  expect(commandsOf(file)).toEqual(commands);
});

test.each<[string, string, number[]]>([
  ['lacks a prompt that others have', fence('sh', '$ a', 'kubectl get a'), [3]],
  ['is in a text block', fence('text', 'kubectl get a'), [2]],
  ['is in HTML', '<pre><code>kubectl get a</code></pre>', [1]],
  ['is in Confluence markup', 'a\n\n{code:bash}\nkubectl get a\n{code}', [3]],
  ['is marked skip', fence('sh skip', 'kubectl get a'), []],
  ['continues another', fence('sh', '$ a \\', 'kubectl get a'), []],
])('a command that %s (%j) has warnings on the lines %j', (_, file, lines) => {
  expect(read(file).warnings.map(({ line }) => line)).toEqual(lines);
});

test('a `###` heading after a check is a warning, since it doesn’t start a step', () => {
  const { warnings } = read('## A', '### B', fence('sh check', 'a'), '### C');
  expect(warnings.map(({ line }) => line)).toEqual([6]);
});

test.each<[RegExp, string[]]>([
  [/^5: .*`## Debrief` heading/, [frontmatter('type: incident'), 'Down.', '### Debrief', 'Why.']],
  [/^4: .*`## Debrief` heading/, [frontmatter('type: incident'), '## The cause', 'Why.']],
  [/^1: .*add `type: incident`/, ['## Root cause', 'Why.']],
  [/^1: .*several hosts/, [fence('sh', 'root@cp-1:~# a', 'root@cp-2:~# b')]],
  [/^5: .*doesn’t see `N`/, [fence('sh', 'export N=a'), fence('sh check', 'ls $N')]],
  [/^$/, [fence('sh', 'N=a'), fence('sh check', 'N=a', 'ls $N $HOME')]],
])('a likely mistake gets the warning %s', (expected, lines) => {
  const { warnings } = read(...lines, fence('sh check', 'a'));
  expect(warnings.map(({ line, message }) => `${line}: ${message}`).join('\n')).toMatch(expected);
});

test('in an incident, an unfamiliar section after the last check may be its answer', () => {
  const { warnings } = read(frontmatter('type: incident'), fence('sh check', 'a'), '## So', 'Why.');
  expect(warnings).toMatchObject([
    { line: 7, message: expect.stringContaining('Debrief') as string },
  ]);
});

test.each([
  [['## Impact', 'No orders.', '## Useful links', 'The wiki.'], []],
  [['**Root cause**', 'A typo.'], [7]],
  [['- **Impact:** none', '- __Resolution:__ a restart'], [8]],
  [['> [!TIP]', '> **The cause** is on cp-1.'], []],
  [
    ['# Debrief', 'A typo.', fence('sh check', 'b')],
    [7, 7],
  ],
])('%j after an incident’s check has warnings on the lines %j', (body, lines) => {
  const { warnings } = read(frontmatter('type: incident'), fence('sh check', 'a'), ...body);
  expect(warnings.map(({ line }) => line)).toEqual(lines);
});

test.each([
  ['Down.', 'untitled'],
  ['# Postmortem: DNS\nDown.', 'Postmortem: DNS'],
])('a first-level debrief after %j is hidden, and the title is %s', (start, title) => {
  const body = [start, fence('sh check', 'a'), '# Debrief', 'A typo.'];
  expect(read(frontmatter('type: incident'), ...body)).toMatchObject({
    title,
    opening: 'Down.',
    closing: '# Debrief\nA typo.',
    warnings: [],
  });
});

test('a root cause is a debrief too', () => {
  const body = ['Down.', fence('sh check', 'a'), '## Root cause', 'Why.'];
  expect(read(frontmatter('type: incident'), ...body)).toMatchObject({
    opening: 'Down.',
    warnings: [],
  });
});

test('a ticket leaves out a debrief with a longer heading, and headings over hidden blocks', () => {
  const body = ['Down.', '## Fix', fence('sh check', 'a'), '## Debrief: what happened', 'Cause.'];
  expect(read(frontmatter('type: incident'), ...body).opening).toBe('Down.');
});

test('the text shows commands as they are run, and leaves the prose alone', () => {
  const { opening } = read('“Try”:', fence('sh', '$ a –all “b”'));
  expect(opening).toBe(`“Try”:\n${fence('sh', '$ a --all "b"')}`);
});

test('curly quotes are straightened around a YAML value, but not inside one', () => {
  const { files } = read(fence('yaml title=“a.yaml”', 'a: “1”', 'b: [‘2’]', 'c: say “hi”'));
  expect(files).toEqual({ [`${HOME}/a.yaml`]: `a: "1"\nb: ['2']\nc: say “hi”\n` });
});

test.each(examples)('%s reads the same with a BOM and CRLF, and in UTF-16', (path) => {
  const windows = `\ufeff${readFileSync(path, 'utf8').replaceAll('\n', '\r\n')}`;
  const utf16 = (): Buffer => Buffer.from(windows, 'utf16le');
  for (const bytes of [Buffer.from(windows), utf16(), utf16().swap16()]) {
    expect(readLabFile(bytes, 'untitled')).toEqual(readPath(path));
  }
});

test.each([
  ['sh {.check on=cp-1}', 'sh check on=cp-1'],
  ['{ .sh .check on="cp-1,worker" }', 'sh check on=cp-1,worker'],
  ['sh {.fails}', 'sh fails'],
  ['sh {: .skip }', 'sh skip'],
  ['bash{on=etcd}', 'bash on=etcd'],
  ['{.yaml title="./.shop.yaml"}', 'yaml title="./.shop.yaml"'],
  ['sh {1,3-4}', 'sh'],
])('the attribute list in `%s` means `%s`', (attributes, words) => {
  const readWith = (info: string): unknown => {
    const { closingBlocks, files, steps } = read('## Step', fence(info, 'kubectl get nodes'));
    return { closingBlocks, files, checks: steps.map(({ checks }) => checks) };
  };
  expect(readWith(attributes)).toEqual(readWith(words));
});

test('`on` resolves hosts and roles', () => {
  const hostsOf = (on: string, cluster: string): readonly string[] =>
    read(frontmatter(`cluster: ${cluster}`), fence(`sh on=${on}`, 'a')).closingBlocks[0]!.hosts;
  expect(hostsOf('etcd', 'stacked-2-2')).toEqual(['cp-1', 'cp-2']);
  expect(hostsOf('etcd,cp-2', '{ etcd: external, etcdMembers: 1 }')).toEqual(['etcd-1', 'cp-2']);
  expect(hostsOf('worker', '{ workers: 1, spareHosts: 1 }')).toEqual(['worker-1']);
  expect(hostsOf('lb', '{ loadBalancers: 2 }')).toEqual(['lb-1', 'lb-2']);
});

test.each<[string, string | Uint8Array]>([
  ['2: Unknown key `setpu`. Did you mean `setup`?', frontmatter('setpu: a')],
  ['2: Unknown key `Cluster`', frontmatter('Cluster: a')],
  ['2: Unknown type `incidnet`', frontmatter('type: incidnet')],
  ['2: Unknown type `outage`', frontmatter('type: outage')],
  ['Quote a value that contains', frontmatter('title: INC-412: payments')],
  ['1: This paragraph has too much formatting', '*a ['.repeat(2_000)],
  ['3: Indent `workers`', frontmatter('cluster:', 'workers: 3')],
  ['Did you mean `controlPlanes`?', frontmatter('cluster:', '  control_planes: 3')],
  ['3: `workers` must be a whole number from 0 to 9', frontmatter('cluster:', '  workers: 10')],
  ['2: Stacked etcd has one member', frontmatter('cluster: { etcdMembers: 5 }')],
  ['2: `cluster` can’t be `prod`. Use one of: stacked-3-2', frontmatter('cluster: prod')],
  ['`stacked-8-2`. A name is `stacked-C-W`', frontmatter('cluster: stacked-8-2')],
  ['not v1.30', frontmatter('cluster: { version: 1.30 }')],
  ['cp-1 is already in a', frontmatter('cluster: { zones: { a: [cp-1], b: [cp-1] } }')],
  ['4: `setup` needs text here', frontmatter('setup:', '  - a', '  - echo b: c')],
  ['3: The frontmatter isn’t valid YAML', frontmatter('cluster:', '\tworkers: 1')],
  ['1: The frontmatter never ends', '---\ntitle: a'],
  ['2: This code block never ends', 'a\n```sh\nb'],
  ['1: This code block never ends', `\`\`\`yaml\na: b\n\n${fence('sh', 'a')}`],
  ['1: Unknown word `chekc`. Did you mean `check`?', fence('sh chekc', 'a')],
  ['1: Unknown word `soluton`', fence('sh {.soluton}', 'a')],
  ['1: Only a shell block can be run', fence('check', 'a')],
  ['2: `ssh cp-1` can’t log in here', fence('sh check', 'ssh cp-1', 'a', 'exit')],
  ['2: `ssh cp-1` can’t log in here', frontmatter('setup: [ssh cp-1, a]')],
  ['1: A block can’t be both `check` and `skip`', fence('sh check skip', 'a')],
  ['1: This check has no command', fence('sh check', '# a')],
  ['no host or role `cp-4`. Use one of: workstation', fence('sh on=cp-4', 'a')],
  ['4: Line 1 already defines', `${fence('x title=a.x', 'a')}\n${fence('x title=a.x', 'b')}`],
  ['1: Write ../a.x without', fence('x title=../a.x', 'a')],
  ['1: An incident needs a', frontmatter('type: incident')],
  ['2: This line isn’t UTF-8 text', Buffer.from('a\ncafé', 'latin1')],
  ['1: The file is over 100 kB', 'a'.repeat(100_001)],
  ['1: The file has over 2000 lines', '> a\n\n'.repeat(19_000)],
  ['1: A lab has at most 1000 commands', fence('sh', 'a\n'.repeat(1_001))],
  ['2: This command is over 100 lines', fence('sh', `'${'a\n'.repeat(200)}`)],
  ['1: Blocks can’t be nested', '>'.repeat(50_000)],
])('a mistake is reported as "%s"', (message, file) => {
  expect(errorOf(file)).toContain(message);
});

test('a mutated file is either read, or refused with a line that it has', () => {
  const lines = examples.flatMap((path) => readFileSync(path, 'utf8').split('\n'));
  const syntax = ['```', '~~~', '---', '> ', '- ', '    ', '\t', '\\', '$ ', '“', '’', '<<E', '\r'];
  const more = ['$(', ' on=', ' title=', ' check', '__proto__', ': ', '*a', '&a ', '? ', '[', '{'];
  const insertion = fc.oneof(
    fc.constantFrom(...syntax, ...more),
    fc.constantFrom(...lines).map((line) => `\n${line}\n`),
    fc.string({ unit: 'binary', maxLength: 3 }),
  );
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(20), insertion), { maxLength: 6 });
  const property = fc.property(fc.constantFrom(...examples), edits, (path, changes) => {
    let text = readFileSync(path, 'utf8');
    for (const [position, removed, inserted] of changes) {
      const at = position % text.length;
      text = text.slice(0, at) + inserted + text.slice(at + removed);
    }
    const line = Number.parseInt(errorOf(text) || '1');
    expect(line).toBeGreaterThanOrEqual(1);
    expect(line).toBeLessThanOrEqual(text.split(/\r\n?|\n/).length);
  });
  fc.assert(property, { numRuns: sampled(20_000, { ci: 400, deep: 1_500 }).length });
}, 300_000);

test('a group that starts with a comment is one command', () => {
  const { closingBlocks } = read(fence('sh', '{', '  # First', '  date', '}', 'ls'));
  expect(closingBlocks[0]!.commands.map(({ line }) => line)).toEqual([2, 6]);
});
