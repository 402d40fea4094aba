import { expect, test } from 'vitest';
import { runBash } from './run.ts';

test.each([
  ['echo <(:) <(:); echo <(:)', '/dev/fd/63 /dev/fd/62\n/dev/fd/63\n'],
  ['diff <(echo a) <(sleep 1; echo b); echo $?', '1c1\n< a\n---\n> b\n1\n'],
  ['sort <(echo b) <(echo a) | head -1', 'a\n'],
  ['while read n; do last=$n; done < <(seq 3); echo $last', '3\n'],
  ['f() { cat $1 | wc -l; echo $(cat $2); }; f <(seq 3) <(echo a)', '3\na\n'],
  ["source <(echo 'a=$1') b; echo $a", 'b\n'],
  ['exec 3< <(echo a); cat <&3', 'a\n'],
  ['cat <(cat <(echo a)) & wait', 'a\n'],
  ['jq .a <(echo \'{"a":1}\'); grep -c . <(seq 2); awk 1 <(echo c)', '1\n2\nc\n'],
])('process substitution works in `%s`', (line, out) => {
  expect(runBash(line)).toEqual({ out, err: '', code: 0 });
});

test('an endless writer exits once its reader does', () => {
  const { out } = runBash('head -1 <(yes); sleep 1; pgrep yes || echo gone');
  expect(out).toBe('y\ngone\n');
});

test('output substitution is reported as unsupported', () => {
  expect(runBash('echo >(cat)').err).toContain('>(…) is not modelled in this lab');
});
