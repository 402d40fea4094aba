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
 *     redis/, extra/  Redis, http-echo and the official tutorials' images
 *
 * This file lists the images that clusters boot with. `extra/` lists the rest, and loads on demand.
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
import { released, tagged, type Tags } from './catalogue.ts';
import type * as extra from './extra/index.ts';
import { PROVISIONER_IMAGE, provisionerImage } from './lab-provisioner/index.ts';
import { makeNginx } from './nginx.ts';
import { pauseImage } from './pause.ts';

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

const pauseTags = ['3.1', '3.2', '3.5', '3.6', '3.7', '3.8', '3.9', '3.10', '3.10.1', 'latest'];

/** By the whole name, as containerd stores it. */
export const baseImages: ReadonlyMap<string, Image> = new Map([
  ...released('docker.io/library/nginx', nginxTags, makeNginx),
  ...tagged('registry.k8s.io/pause', pauseTags, pauseImage),
  [CNI_IMAGE, cniImage],
  [PROVISIONER_IMAGE, provisionerImage],
]);

/** What the machines of a lab have from the start: its own web servers run it. */
export const deliveredImages: ReadonlyMap<string, Image> = new Map(
  [...baseImages].filter(([name]) => name === 'docker.io/library/nginx:latest'),
);

/** What every machine can pull from. */
export const registry = {
  names: [...baseImages.keys()],
  missing:
    'this lab has no registry; its images are nginx, httpd, mysql, redis, busybox, alpine,' +
    ' ubuntu, debian, agnhost, hashicorp/http-echo and polinux/stress',
  /** Errors: undefined for a name or a version that there is not */
  find(whole: string): Image | undefined {
    return baseImages.get(whole);
  },
  *loadExtra(): Task<typeof extra.extraCatalogue> {
    return (yield* loadModule<typeof extra>('extra-images')).extraCatalogue;
  },
};
