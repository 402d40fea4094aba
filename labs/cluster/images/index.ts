/**
 * Images: what an application's containers may be made of.
 *
 * To a cluster an application is a name in a pod's `image`, and a program that runs where that pod
 * is. There is no registry here to fetch one from, so this folder holds what a registry would: a
 * small catalogue of programs that behave as the real ones do. The control plane's own images are
 * made where its components are.
 *
 *     nginx, httpd    web servers: they serve the files of a folder
 *     busybox         a shell and small programs: whatever a pod's `command` says
 *     ubuntu, debian, alpine    the same of a distribution, which has no `curl` either
 *     agnhost         what Kubernetes' own tests and tutorials run: it says who and where it is
 *     pause           does nothing, and has no shell
 *     stress          eats memory, to see what a limit does
 *     storefront      the front end of the shop in incidents
 *     mysql           starts slowly, and without a password crashes
 *     extra/          Redis, http-echo and the official tutorials' images, loaded on demand
 *
 * An image brings files and programs (`Image` in ../machine). Those of a Linux system are the
 * machine's own, run among the container's files: `machine-programs.ts`.
 *
 * What it leaves out: layers, and every other name, which fails to be pulled as a name that
 * no registry knows.
 */
import { CNI_IMAGE, cniImage } from './lab-cni/index.ts';
import { loadModule, type Task } from '../kernel/index.ts';
import type { Image } from '../machine/index.ts';
import { agnhostImage } from './agnhost.ts';
import { makeBusybox } from './busybox.ts';
import { released, tagged, type Tags } from './catalogue.ts';
import type * as extra from './extra/index.ts';
import { makeAlpine, makeDebian, makeUbuntu } from './distributions.ts';
import { makeHttpd } from './httpd.ts';
import { PROVISIONER_IMAGE, provisionerImage } from './lab-provisioner/index.ts';
import { makeMysql } from './mysql.ts';
import { makeNginx } from './nginx.ts';
import { pauseImage } from './pause.ts';
import { findRelease } from './releases.ts';
import { storefrontImage } from './storefront.ts';
import { stressImage } from './stress.ts';

export type { HttpdView } from './httpd.ts';
export type { NginxView } from './nginx.ts';

const nginxTags: Tags = {
  '1.27.5': ['1.27.5', '1.27', '1.27-alpine'],
  '1.28.0': [
    '1.28.0',
    '1.28',
    '1.28-alpine',
    'stable',
    'stable-alpine',
    'stable-alpine-slim',
    'stable-perl',
  ],
  '1.29.6': [
    '1.29.6',
    '1.29',
    '1.29-alpine',
    'alpine',
    'latest',
    '1',
    '1-alpine',
    'alpine-slim',
    'perl',
    'mainline',
    'mainline-alpine',
    'mainline-alpine-slim',
  ],
};

const httpdTags: Tags = { '2.4.66': ['2.4.66', '2.4', '2.4-alpine', '2', 'alpine', 'latest'] };

const mysqlTags: Tags = {
  '5.7.44': ['5.7.44', '5.7', '5'],
  '8.0.44': ['8.0.44', '8.0'],
  '8.4.13': ['8.4.13', '8.4', '8', 'lts'],
  '9.6.0': ['9.6.0', '9.6', '9', 'innovation', 'latest'],
};

const busyboxTags: Tags = {
  '1.28.4': ['1.28.4', '1.28'],
  '1.36.1': ['1.36.1', '1.36'],
  '1.37.0': ['1.37.0', '1.37', '1', 'stable', 'musl', 'glibc', 'uclibc', 'latest'],
};

const ubuntuTags: Tags = {
  focal: ['20.04', 'focal'],
  jammy: ['22.04', 'jammy'],
  noble: ['24.04', 'noble'],
  resolute: ['26.04', 'resolute', 'latest'],
};

const debianTags: Tags = {
  11: ['11', '11-slim', 'bullseye', 'bullseye-slim'],
  12: ['12', '12-slim', 'bookworm', 'bookworm-slim'],
  13: ['13', '13-slim', '13.8', 'trixie', 'trixie-slim', 'stable', 'stable-slim', 'latest'],
};

const alpineTags = ['3', '3.24', '3.24.4', 'latest'];

/** Those that Kubernetes' own pages name. */
const agnhostTags = ['2.39', '2.40', '2.45', '2.47', '2.53', '2.54', '2.57'];

const pauseTags = ['3.1', '3.2', '3.5', '3.6', '3.7', '3.8', '3.9', '3.10', '3.10.1', 'latest'];

/** By the whole name, as containerd stores it. */
export const applicationImages: ReadonlyMap<string, Image> = new Map([
  ...released('docker.io/library/nginx', nginxTags, makeNginx),
  ...released('docker.io/library/httpd', httpdTags, makeHttpd),
  ...released('docker.io/library/mysql', mysqlTags, makeMysql),
  ...released('docker.io/library/busybox', busyboxTags, makeBusybox),
  ...released('docker.io/library/ubuntu', ubuntuTags, makeUbuntu),
  ...released('docker.io/library/debian', debianTags, makeDebian),
  ...tagged('docker.io/library/alpine', alpineTags, makeAlpine('3.24.4')),
  ...tagged('registry.k8s.io/busybox', ['1.27.2', 'latest'], makeBusybox('1.27.2')),
  ...tagged(
    'registry.k8s.io/e2e-test-images/busybox',
    ['1.29-4', '1.36.1-1'],
    makeBusybox('1.36.1'),
  ),
  ...tagged('registry.k8s.io/e2e-test-images/agnhost', agnhostTags, agnhostImage),
  ['registry.k8s.io/serve_hostname:latest', { ...agnhostImage, command: ['serve-hostname'] }],
  ...tagged('registry.k8s.io/pause', pauseTags, pauseImage),
  ...tagged('docker.io/polinux/stress', ['latest', '1.0.4'], stressImage),
  ['registry.example.com/storefront:1.4', storefrontImage],
  [CNI_IMAGE, cniImage],
  [PROVISIONER_IMAGE, provisionerImage],
]);

/** What the machines of a lab have from the start: its own web servers run it. */
export const deliveredImages: ReadonlyMap<string, Image> = new Map(
  [...applicationImages].filter(([name]) => name === 'docker.io/library/nginx:latest'),
);

/** What every machine can pull from. */
export const registry = {
  names: [...applicationImages.keys()],
  missing:
    'this lab has no registry; its images are nginx, httpd, mysql, redis, busybox, alpine,' +
    ' ubuntu, debian, agnhost, hashicorp/http-echo and polinux/stress',
  /** Errors: undefined for a name or a version that there is not */
  find(whole: string): Image | undefined {
    return applicationImages.get(whole) ?? findRelease(whole);
  },
  *loadExtra(): Task<ReadonlyMap<string, Image>> {
    return (yield* loadModule<typeof extra>('extra-images')).extraImages;
  },
};
