/**
 * GNU coreutils and related tools such as grep, sed and find.
 *
 * Each tool is a separate program that parses its options as GNU does (`tool.ts`, built on
 * `getopt.ts`) and streams its input and output, so a pipeline prints results while it's still
 * running. Messages, exit statuses and layouts match coreutils 9.1, grep 3.8, sed 4.9 and findutils
 * 4.9 in a UTF-8 locale; `tests/shell` compares them with recorded output.
 *
 * Not modelled: GNU's `--help` text (ours lists the usage line and the supported options), creating
 * links, file owners, access times, locales, and sed's commands for reading and writing other
 * files.
 */
import type { Program } from '../../cluster/kernel/index.ts';
import { base64 } from './base64.ts';
import { cat, nl, tac } from './cat.ts';
import { chroot } from './chroot.ts';
import { diff } from './diff.ts';
import { df, du, stat } from './disk.ts';
import { cut, uniq } from './fields.ts';
import { expr } from './expr.ts';
import { chown } from './chown.ts';
import { chmod, mkdir, rm, rmdir, touch } from './files.ts';
import { find } from './find.ts';
import { grep } from './grep.ts';
import { head, tail } from './head-tail.ts';
import { id } from './id.ts';
import { install } from './install.ts';
import { ls } from './ls.ts';
import { cp, mv } from './move.ts';
import { printenv } from './printenv.ts';
import { readlink } from './readlink.ts';
import { sed } from './sed.ts';
import { hexdump } from './hexdump.ts';
import { sha256sum } from './sha256sum.ts';
import * as small from './simple-commands.ts';
import { sort } from './sort.ts';
import { test } from './test.ts';
import { tr } from './tr.ts';
import { wc } from './wc.ts';
import { xargs } from './xargs.ts';

const table: Readonly<Record<string, Program>> = {
  base64,
  basename: small.basename,
  cat,
  chmod,
  chown,
  clear: small.clear,
  cp,
  cut,
  df,
  diff,
  dirname: small.dirname,
  du,
  echo: small.echo,
  egrep: grep,
  false: small.falseProgram,
  find,
  grep,
  head,
  hexdump,
  id,
  install,
  ls,
  mkdir,
  mv,
  nl,
  printenv,
  printf: small.printf,
  pwd: small.pwd,
  expr,
  readlink,
  realpath: small.realpath,
  rm,
  rmdir,
  sed,
  seq: small.seq,
  sha256sum,
  sleep: small.sleep,
  sort,
  stat,
  tac,
  tail,
  tee: small.tee,
  test,
  touch,
  tr,
  true: small.trueProgram,
  uname: small.uname,
  uniq,
  wc,
  which: small.which,
  whoami: small.whoami,
  xargs,
  yes: small.yes,
};

/** Programs by path. Most are in both /usr/bin and /bin, which are the same directory on Debian. */
export const coreutilsPrograms: ReadonlyMap<string, Program> = new Map([
  ...Object.entries(table).flatMap(([name, program]) => [
    [`/usr/bin/${name}`, program] as const,
    [`/bin/${name}`, program] as const,
  ]),
  ['/usr/sbin/chroot', chroot] as const,
]);
