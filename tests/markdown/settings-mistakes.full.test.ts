import { expect, test } from 'vitest';
import { readDocument } from '../../labs/host/markdown/read-document.ts';
import { readChangeRehearsals, readRehearsals } from '../../src/runbooks/compose-rehearsal.ts';
import { examples, fence, frontmatter, read, readPath } from './lab-files.ts';

function mistakesOf(...lines: string[]): string[] {
  const reply = readDocument({ name: 'untitled', text: lines.join('\n') });
  const all = 'mistake' in reply ? [reply.mistake, ...(reply.mistake.others ?? [])] : [];
  return all.map(({ line, message }) => `${line}: ${message}`);
}

/** The body starts on line 4. */
function withSettings(settings: string, body = ''): string {
  return `${frontmatter(`quorate: {${settings}}`)}\n${body}`;
}

test.each([
  ['Did you mean `values`?', withSettings('value: {}')],
  ['Did you mean `occurrence`?', withSettings('commands: [{match: a, occurence: 1}]')],
  ['needs `match:`', withSettings('commands: [{on: cp-1}]')],
  ['no host or role `cp-9`', withSettings('commands: [{match: a, on: cp-9}]')],
  ['does nothing', withSettings('commands: [{match: a}]')],
  ['has a code fence', frontmatter(fence('yaml', 'a: b'))],
  ['needs a reason', withSettings('commands: [{match: a, manual: true}]')],
  ['remove `wait`', withSettings('commands: [{match: a, as: output, wait: 1}]')],
  ['placeholder in quotes', withSettings('values: { {{ a }}: b }')],
  ['has no value', withSettings('values: {a: }')],
  ['control characters', withSettings(String.raw`values: {a: "b\nc"}`)],
  ['control characters', withSettings(String.raw`commands: [{match: a, manual: "\e[2J"}]`)],
  ['can’t be quoted', withSettings('values: {X: a b}', fence('sh', 'echo `echo X`'))],
  ['here-document early', withSettings('values: {X: E}', fence('sh', 'cat <<E', 'X', 'E'))],
  ['indented with a tab. Use spaces', frontmatter('cluster:', '\tworkers: 1')],
  ['frontmatter is nested too deeply', frontmatter(`a: ${'['.repeat(5_000)}${']'.repeat(5_000)}`)],
])('a mistake is reported as "%s"', (message, file) => {
  expect(mistakesOf(file)).toEqual([expect.stringContaining(message)]);
});

test('independent mistakes are reported together, without those that follow from them', () => {
  const mistakes = mistakesOf(
    frontmatter('setpu: a', 'cluster:', '  workers: 99', '  etcd: no', 'quorate: {a: b}'),
    fence('sh chekc', 'a'),
    fence('sh on=worker-9', 'a'),
    fence('yaml check', 'a'),
    '```sh',
  );
  expect(mistakes.map((mistake) => parseInt(mistake))).toEqual([2, 4, 5, 6, 8, 14, 17]);
});

test.each<[string, RegExp]>([
  [fence('', 'cd /etc', 'mv a b', 'sudo -E x'), /^2: .*isn’t run.*lines 3, 4\.$/],
  [fence('powershell', 'terraform apply'), /^2: .*isn’t run/],
  [fence('text', 'ourtool sync --all'), /^2: .*isn’t run/],
  [fence('', 'cp-1# crictl ps'), /^2: .*prompt isn’t recognized/],
  [fence('sh', '# kubectl get nodes'), /^2: .*starts a comment/],
  [fence('sh', '$ ls', 'rm a'), /^3: .*give it one too/],
  ['Run:\n\n    rm a', /^3: .*isn’t run/],
  ['Run:\n    rm a', /^2: .*isn’t run/],
  [withSettings('', '{{< tab codelang="sh" >}}ls{{< /tab >}}'), /^4: .*isn’t run/],
  [`<!-- a -->\n${frontmatter('setup: ls')}`, /^2: .*a comment comes first/],
  [withSettings('', '{{< tab name="a" include="a.md" />}}'), /^4: .*includes another file/],
  ['+++\ntitle = "a"\n+++', /^1: TOML/],
  [withSettings('', `<!-- a -->\n${frontmatter('setup: ls')}`), /^5: .*Move `setup`/],
  [frontmatter('qourate: {values: {}}'), /^2: .*Did you mean `quorate`/],
  [frontmatter('quorate:', 'values: {}'), /^3: .*Indent it/],
  [withSettings('values: {X: a}'), /^2: `X` isn’t used in any runnable/],
  [withSettings('commands: [{match: a, on: lb}]'), /^2: .*no line of code starts/],
  [withSettings('commands: [{match: a, on: lb}]', fence('', 'a')), /^2: .*add `as: command`/],
  [withSettings('values: {$V: a}', fence('sh', 'echo $V ${V%b}')), /^5: .*isn’t filled in/],
  [
    withSettings('values: {X: a}', `${fence('sh', 'X')}\n${fence('yaml title=a.yaml', 'X')}`),
    /^7: .*keeps `X`/,
  ],
])('%j gets a warning', (file, pattern) => {
  const warnings = read(file).warnings.map(({ line, message }) => `${line}: ${message}`);
  expect(warnings).toEqual([expect.stringMatching(pattern)]);
});

test.each([
  fence('', 'NAME   READY', 'curl   1/1', 'node/cp-1 drained', 'source = a'),
  fence('yaml', 'script: |', '  rm -r /data'),
  fence('sh', '# kubectl get pods', 'ls'),
  'kubeadm renews all the certificates',
  '- You can\n  find the pod',
  '<!-- a -->\n---\n\nNote: b\n\n---',
  withSettings('commands: [{match: rm, as: output}]', fence('', 'rm a', 'mv a b')),
])('%j gets no warning', (file) => {
  expect(read(file).warnings).toEqual([]);
});

test('the site’s own runbooks and templates get no warning', () => {
  const rehearsals = [...readRehearsals(), ...readChangeRehearsals()].map(({ text }) => read(text));
  const templates = [...examples, 'src/create/runbook.md'].map(readPath);
  expect([...rehearsals, ...templates].flatMap(({ warnings }) => warnings)).toEqual([]);
});

test('settings hide the frontmatter that they replace', () => {
  const lab = read(withSettings('', '+++\ntitle = "a"\n+++\nText'));
  expect([lab.opening, lab.warnings]).toEqual(['Text', []]);
});

test.each(['ssh lb echo X', 'sh -c "echo X"', 'su - root -c "echo X"', 'eval echo X'])(
  'a value with a space is an error in `%s`',
  (text) => {
    expect(() => read(withSettings('values: {X: a b}', fence('sh', text)))).toThrow('second shell');
  },
);
