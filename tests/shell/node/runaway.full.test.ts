import { describe, expect, test } from 'vitest';
import { run } from './run-node.ts';

describe('a runaway program', () => {
  test.each([
    ['while (true) try { for (;;); } catch {}', 'ran for too long'],
    ['for (;;) await 0', 'ran for too long'],
    ["/(a+)+b/.test('a'.repeat(99))", 'ran for too long'],
    ['const a = new Uint8Array(2e7); for (;;) a.slice()', 'ran for too long'],
    ['setInterval(() => 0, 0)', 'never pauses'],
    ['const a = []; for (;;) try { a.push(new ArrayBuffer(1e6)); } catch {}', 'out of memory'],
    ["for (;;) console.log('a')", 'too much output'],
    ['for (;;) setTimeout(() => 0, 99)', 'too many timers'],
    ["for (;;) fetch('http://10.0.0.1/')", 'too many open requests'],
    ["eval('('.repeat(1e5))", 'nested too deeply'],
  ])('such as `%s` is stopped without affecting anything else', (source, message) => {
    const { err, out } = run(source, 'node a.ts > /dev/null; echo $?; node -p 6*7');
    expect(err).toContain(message);
    expect(out).toBe('1\n42\n');
  });

  test('stops at the same point every time, and is charged for its CPU time', () => {
    const source = "for (let i = 0; ; i++) if (i % 997 === 0) console.log(i + '')";
    const [first, second] = [run(source), run(source)];
    expect(second.out).toBe(first.out);
    expect(second.work).toBe(first.work);
    expect(first.work).toBeGreaterThan(500_000);
  });
});
