/**
 * The container images that workloads can run.
 *
 * The lab has no registry, so this folder stands in for one, with a small catalogue of programs
 * that behave like the real images. Control plane images are defined next to their components.
 *
 *     nginx, httpd    web servers for static files
 *     busybox         a shell and utilities, to run a pod's `command`
 *     ubuntu, debian, alpine    base images, which don't have `curl` either
 *     agnhost         Kubernetes' test image: reports its hostname and the client's IP
 *     pause           does nothing, and has no shell
 *     stress          allocates memory, to demonstrate limits
 *     storefront      the front end of the shop in incidents
 *     policy-webhook    an admission webhook that enforces a label policy
 *     api-clients/    an agent and a controller that can overload the API server
 *     mysql           starts slowly, and crashes without a password
 *     metrics-server/ the aggregated API behind `kubectl top`
 *     redis/, extra/  Redis, http-echo, curl, netshoot and the official tutorials' images
 *
 * This file lists the images that clusters boot with. `extra/` lists the rest, and loads on demand.
 *
 * An image is a set of files and programs (`Image` in ../machine). Standard Linux utilities are the
 * host's own, run against the container's file system (`machine-programs.ts`).
 *
 * Layers aren't modelled. Pulling any other image fails as if the registry didn't have it.
 */
import { CNI_IMAGE, cniImage } from './lab-cni/index.ts';
import { loadModule, type Generation, type Task } from '../kernel/index.ts';
import { SANDBOX_IMAGE, type Image } from '../machine/index.ts';
import { versionedImages, taggedImages } from './catalogue.ts';
import { NGINX_USER, onDebian } from './debian.ts';
import type * as extra from './extra/index.ts';
import { PROVISIONER_IMAGE, provisionerImage } from './lab-provisioner/index.ts';
import { makeNginx } from './nginx.ts';
import { nginxTags } from './nginx-tags.ts';
import { pauseImage } from './pause.ts';

export type { HttpdView } from './httpd.ts';
export type { NginxView } from './nginx.ts';

const pauseTags = '3.1 3.2 3.5 3.6 3.7 3.8 3.9 3.10 3.10.1 3.10.2 latest'.split(' ');

function listImages(makeServer: (version: string) => Image): [string, Image][] {
  return [
    ...versionedImages('docker.io/library/nginx', nginxTags, makeServer),
    ...taggedImages('registry.k8s.io/pause', pauseTags, pauseImage),
    [CNI_IMAGE, cniImage],
    [PROVISIONER_IMAGE, provisionerImage],
  ];
}

/** Keyed by fully qualified name, as containerd stores it. */
export const baseImages: ReadonlyMap<string, Image> = new Map(listImages(makeNginx));

/** With `hasImageBases`. The `-alpine` tags need BusyBox, so they're left to `extra/`. */
const debianImages: ReadonlyMap<string, Image> = new Map(
  listImages((version) =>
    onDebian(makeNginx(version), version.startsWith('1.29.') ? '13' : '12', [NGINX_USER]),
  ).filter(([name]) => !name.includes('alpine')),
);

function imagesOf({ hasImageBases }: Generation): ReadonlyMap<string, Image> {
  return hasImageBases ? debianImages : baseImages;
}

/** The images that every node starts with: nginx, because the lab's sample web servers use it. */
export function preloadedImagesOf(generation: Generation): [string, Image][] {
  return [...imagesOf(generation)].filter(([name]) => name === 'docker.io/library/nginx:latest');
}

/** containerd pulls this image for a node's first pod sandbox. */
export const sandboxImages: ReadonlyMap<string, Image> = new Map([[SANDBOX_IMAGE, pauseImage]]);

/** The registry that all nodes pull from. */
export const registry = {
  names: [...baseImages.keys()],
  missing:
    'this lab has no registry; its images are nginx, httpd, mysql, redis, busybox, alpine,' +
    ' ubuntu, debian, agnhost, hashicorp/http-echo and polinux/stress',
  /** Returns undefined for an unknown name or tag. */
  find(whole: string, generation: Generation): Image | undefined {
    return imagesOf(generation).get(whole);
  },
  *loadExtra(generation: Generation): Task<typeof extra.extraCatalogue> {
    return (yield* loadModule('extra-images')).catalogueOf(generation);
  },
};
