/**
 * `killall` from Debian's psmisc, which keepalived uses to check that HAProxy is running. It reads
 * the host's process table and, like the real one, matches short process names.
 *
 * Not modelled: `fuser`, `pstree`, `peekfd`, `prtstat`, `pslog`.
 *
 * Source: psmisc 23.6 on Debian 12
 */
import type { Program } from '../../cluster/kernel/index.ts';
import { killall } from './killall.ts';

export const psmiscPrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/bin/killall', killall],
]);
