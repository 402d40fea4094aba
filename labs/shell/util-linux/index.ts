/**
 * `fallocate` from Debian's util-linux, which labs use to fill a disk instantly.
 *
 * Not modelled: the rest of util-linux, and any `fallocate` option other than `-l`.
 *
 * Source: recorded output of util-linux 2.38 on Debian 12
 */
import type { Program } from '../../cluster/kernel/index.ts';
import { fallocate } from './fallocate.ts';

export const utilLinuxPrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/bin/fallocate', fallocate],
]);
