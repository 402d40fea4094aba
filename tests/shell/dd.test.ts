import { expect, test } from 'vitest';
import { runBash } from './run.ts';

test('dd writes a file at the speed of the disk', () => {
  const { err, out } = runBash(
    'dd if=/dev/zero of=big bs=1M count=1024 conv=fsync; stat -c %s big',
  );
  expect(out).toBe('1073741824\n');
  expect(err).toBe(
    '1024+0 records in\n1024+0 records out\n' +
      '1073741824 bytes (1.1 GB, 1.0 GiB) copied, 8.59193 s, 125 MB/s\n',
  );
});

test('oflag=dsync pays the disk latency for every block', () => {
  const { err } = runBash('dd if=/dev/zero of=small bs=512 count=1000 oflag=dsync');
  expect(err).toContain('copied, 2.004 s, 255 kB/s');
});

test('a small write waits behind a bulk write', () => {
  const bulk = 'dd if=/dev/zero of=big bs=1M count=1024 status=none';
  const { err } = runBash(`${bulk} & sleep 1; dd if=/dev/zero of=small count=1 oflag=dsync; wait`);
  expect(err).toMatch(/^512 bytes copied, 7\.\d+ s/m);
});

test.each([
  ['if=/etc/hosts of=copy count=1', 'this lab only supports'],
  ['if=/dev/zero of=endless', 'this lab only supports'],
  ['if=/dev/zero of=huge bs=1G count=100', "error writing 'huge': No space left on device"],
  ['if=/dev/zero of=/nope/x count=1', "failed to open '/nope/x': No such file or directory"],
])('dd %s fails with an explanation', (operands, message) => {
  const { code, err } = runBash(`dd ${operands}`);
  expect(err).toContain(message);
  expect(code).toBe(1);
});
