/**
 * apt and dpkg, for the three Kubernetes packages.
 *
 * All state is in the host's files: the sources in /etc/apt, the downloaded indexes in
 * /var/lib/apt/lists and dpkg's status file. As at pkgs.k8s.io, each minor version has a repository
 * of its own. Installing a package replaces a program's file, and never restarts a running kubelet.
 *
 * Left out: every other package, dependencies (cri-tools, kubernetes-cni), pinning, dpkg's lock and
 * the network. A repository offers one patch release, and downloads work even on an isolated host.
 *
 * Source: apt 2.6.1 and dpkg 1.21 on Debian 12
 */
import type { Program } from '../../cluster/kernel/index.ts';
import { dpkg } from './dpkg.ts';
import { makeFrontEnd, type Verb } from './front-end.ts';
import { install, remove, upgrade } from './install.ts';
import { mark, showHold } from './mark.ts';
import { list, madison, policy } from './query.ts';
import { update } from './update.ts';

const changes: Readonly<Record<string, Verb>> = {
  update,
  install,
  reinstall: install,
  upgrade,
  'dist-upgrade': upgrade,
  'full-upgrade': upgrade,
  remove,
  purge: remove,
};

const CHANGES_LEFT_OUT = `auto-clean auto-remove autoclean autopurge autoremove build-dep changelog
  clean download satisfy source`;
const QUERIES_LEFT_OUT = 'depends rdepends search show showsrc';

/** A stub, because the installation guide has users pipe the repository's key into gpg. */
const gpg: Program = function* (process) {
  yield* process.warn(
    'gpg: this lab has no internet access and no OpenPGP. On a node, the key of the Kubernetes ' +
      'repositories is already in /etc/apt/keyrings, so you can skip this step.\n',
  );
  return 2;
};

export const aptPrograms: ReadonlyMap<string, Program> = new Map([
  [
    '/usr/bin/apt',
    makeFrontEnd(
      'apt',
      { ...changes, list, policy },
      `${CHANGES_LEFT_OUT} ${QUERIES_LEFT_OUT} edit-sources info`,
    ),
  ],
  [
    '/usr/bin/apt-get',
    makeFrontEnd(
      'apt-get',
      changes,
      `${CHANGES_LEFT_OUT} check dselect-upgrade indextargets markauto unmarkauto`,
    ),
  ],
  [
    '/usr/bin/apt-cache',
    makeFrontEnd(
      'apt-cache',
      { madison, policy },
      `${QUERIES_LEFT_OUT} dotty dump dumpavail gencaches
      pkgnames showauto showpkg stats unmet xvcg`,
    ),
  ],
  [
    '/usr/bin/apt-mark',
    makeFrontEnd(
      'apt-mark',
      { hold: mark, unhold: mark, showhold: showHold, showholds: showHold },
      `auto deinstall install manual markauto minimize-manual purge remove showauto showdeinstall
      showheld showinstall showmanual showpurge showremove unmarkauto`,
    ),
  ],
  ['/usr/bin/dpkg', dpkg],
  ['/usr/bin/gpg', gpg],
]);
