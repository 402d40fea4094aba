import { expect, test } from 'vitest';
import * as fc from 'fast-check';
import { compareLines } from '../../labs/shell/coreutils/compare-lines.ts';
import { runBash } from './run.ts';

const files = 'printf "a\\nb\\nc\\nd\\ne\\n" > x; printf "a\\nB\\nc\\nd\\ne\\nf" > y;';

test('prints the normal and unified formats like GNU diff', () => {
  const normal = runBash(`${files} diff x y`);
  expect(normal.code).toBe(1);
  expect(normal.out).toBe('2c2\n< b\n---\n> B\n5a6\n> f\n\\ No newline at end of file\n');
  const unified = runBash(`${files} diff -U1 x y`).out.split('\n').slice(2).join('\n');
  expect(unified).toBe(
    '@@ -1,3 +1,3 @@\n a\n-b\n+B\n c\n@@ -5 +5,2 @@\n e\n+f\n\\ No newline at end of file\n',
  );
  expect(runBash(`${files} diff x x`)).toMatchObject({ out: '', code: 0 });
  expect(runBash(`${files} diff x none`)).toMatchObject({
    err: 'diff: none: No such file or directory\n',
    code: 2,
  });
});

test('compares two directories', () => {
  const made = 'mkdir p q; echo 1 > p/a; echo 2 > q/a; echo 3 > q/b;';
  expect(runBash(`${made} diff p q`).out).toBe('diff p/a q/a\n1c1\n< 1\n---\n> 2\nOnly in q: b\n');
  expect(runBash(`${made} diff -qN p q`).out).toBe(
    'Files p/a and q/a differ\nFiles p/b and q/b differ\n',
  );
});

test('applying the diff turns the old text into the new, and no change is empty', () => {
  const lines = fc.array(fc.constantFrom('a', 'b', 'c', 'd'), { maxLength: 12 });
  fc.assert(
    fc.property(lines, lines, (old, next) => {
      const made: string[] = [];
      let at = 0;
      for (const change of compareLines(old, next)) {
        made.push(...old.slice(at, change.oldStart), ...next.slice(change.newStart, change.newEnd));
        at = change.oldEnd;
        expect(old.slice(change.oldStart, change.oldEnd)).not.toEqual(
          next.slice(change.newStart, change.newEnd),
        );
      }
      expect([...made, ...old.slice(at)]).toEqual(next);
    }),
  );
});
