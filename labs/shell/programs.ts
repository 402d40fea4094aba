/**
 * The shell floor: everything a reader can type.
 *
 * One folder a program, or a family of small ones. Each exports a table, path → program, and where
 * Tab should know more than file names, what it offers. A program is a value: nothing imports
 * another one's folder to run it, it asks its machine what stands at a path. `bash/` reads a line
 * and starts what it names, `editor/` is the line being typed.
 *
 * This file joins all but the daemons and a shell's start and prompt, as the toolbox that every
 * machine gets. Only bash is in the first download; the programs are loaded on demand.
 *
 * What it leaves out: `--help` and `man` pages are short, and options that no administrator of a
 * cluster would miss are missing. An unknown option gets the real program's answer.
 */
import type { Program } from '../cluster/kernel/index.ts';
import type { ProgramTable } from '../cluster/machine/index.ts';
import { language, type Language } from './bash/language.ts';
import type { CompletionSource } from './completion.ts';
import type * as awk from './awk/index.ts';
import type * as etcdctl from './etcdctl/index.ts';
import type * as etcdutl from './etcdutl/index.ts';
import { linuxToolPaths } from './linux-tool-paths.ts';
import type * as linuxTools from './linux-tools.ts';
import { lazyCompletions, lazyPrograms } from './on-demand.ts';

/** What the shell reads, programs by path, and what Tab offers behind a command's name. */
export interface Toolbox {
  readonly language: Language;
  readonly programs: ProgramTable;
  readonly completions: ReadonlyMap<string, CompletionSource>;
}

export const toolbox: Toolbox = {
  language,
  programs: new Map<string, Program>([
    ...lazyPrograms<typeof linuxTools>('linux-tools', (code) => code.programs, linuxToolPaths),
    ...lazyPrograms<typeof etcdctl>('etcdctl', (code) => code.etcdctlPrograms, [
      '/usr/bin/etcdctl',
    ]),
    ...lazyPrograms<typeof etcdutl>('etcdutl', (code) => code.etcdutlPrograms, [
      '/usr/bin/etcdutl',
    ]),
    ...lazyPrograms<typeof awk>('awk', (code) => code.awkPrograms, [
      '/usr/bin/awk',
      '/usr/bin/mawk',
    ]),
  ]),
  completions: new Map([
    ...lazyCompletions<typeof linuxTools>('linux-tools', (code) => code.completions, [
      'ssh',
      'systemctl',
      'journalctl',
      'man',
    ]),
    ...lazyCompletions<typeof etcdctl>('etcdctl', (code) => code.etcdctlCompletions, ['etcdctl']),
  ]),
};
