/**
 * dd, as a disk benchmark and a source of disk load. `conv=fsync` flushes the file once, and
 * `oflag=dsync` flushes every block.
 *
 * It only copies from /dev/zero, and the output file has a size but no content.
 *
 * Source: coreutils 9.1 src/dd.c
 */
import { SECOND, type Program } from '../../cluster/kernel/index.ts';
import { fileErrorTexts, machineOf, resolvePath } from '../../cluster/machine/index.ts';
import { readSize } from '../util-linux/fallocate.ts';

const USAGE =
  'dd: this lab only supports if=/dev/zero of=FILE count=N [bs=SIZE] [conv=fsync] [oflag=dsync]\n';
const OPERAND =
  /^(?:if|of|bs|count)=.|^conv=f(?:data)?sync$|^oflag=(?:d?sync|direct)$|^status=none$/;

export const dd: Program = function* (process, [, ...words]) {
  const value = (name: string): string | undefined =>
    words.findLast((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);
  const name = value('of');
  const blockSize = readSize(value('bs')?.replace('k', 'K') ?? '512');
  const count = readSize(value('count') ?? '');
  const isSupported = value('if') === '/dev/zero' && words.every((word) => OPERAND.test(word));
  if (!isSupported || name === undefined || !blockSize || !count) {
    yield* process.warn(USAGE);
    return 1;
  }
  const { disk, files } = machineOf(process);
  const path = resolvePath(process.cwd, name);
  const bytes = blockSize * count;
  const error = files.write(path, '') ?? files.allocate(path, bytes);
  if (error !== undefined) {
    const action = error === 'ENOSPC' ? 'error writing' : 'failed to open';
    yield* process.warn(`dd: ${action} '${name}': ${fileErrorTexts[error]}\n`);
    return 1;
  }
  const startUs = process.nowUs;
  const flushes = value('oflag') === undefined ? 1 : count;
  for (let done = 0; done < flushes; done++) {
    if ((yield* disk.sync(path, bytes / flushes)) !== undefined) break;
  }
  if (value('status') === undefined) {
    yield* process.warn(report(count, bytes, Math.max(1, process.nowUs - startUs) / SECOND));
  }
  return 0;
};

function report(count: number, bytes: number, seconds: number): string {
  const decimal = (size: number): string => scale(size, 1_000, ['B', 'kB', 'MB', 'GB']);
  const binary = scale(bytes, 1_024, ['B', 'KiB', 'MiB', 'GiB']);
  const sizes = bytes < 1_024 ? '' : ` (${decimal(bytes)}, ${binary})`;
  const speed = `${Number(seconds.toPrecision(6))} s, ${decimal(bytes / seconds)}/s`;
  return `${count}+0 records in\n${count}+0 records out\n${bytes} bytes${sizes} copied, ${speed}\n`;
}

function scale(size: number, base: number, [unit, ...larger]: readonly string[]): string {
  if (size >= base && larger.length > 0) return scale(size / base, base, larger);
  return `${size.toFixed(size < 10 ? 1 : 0)} ${unit}`;
}
