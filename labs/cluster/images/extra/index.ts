/**
 * The images that no lab starts with: Redis, http-echo and those of the official tutorials. A node
 * loads this module when it's asked for an image that the main catalogue doesn't have.
 * Their tags are listed here, and any other tag fails to pull.
 */
import type { Image } from '../../machine/index.ts';
import { makeBusybox } from '../busybox.ts';
import { released, tagged } from '../catalogue.ts';
import { makeNginx } from '../nginx.ts';
import { makeRedis } from '../redis/index.ts';
import { makeBootcamp } from './bootcamp.ts';
import { httpEchoImage } from './http-echo.ts';

const REDIS_VERSIONS = ['5.0.14', '6.2.20', '7.0.15', '7.2.11', '7.4.6', '8.0.4', '8.2.2'];

const redisTags = Object.fromEntries(
  REDIS_VERSIONS.map((version, at) => {
    const [major = '', minor] = version.split('.');
    const next = REDIS_VERSIONS[at + 1];
    const tags = [version, `${major}.${minor}`, ...(next?.startsWith(major) ? [] : [major])];
    const variants = tags.flatMap((tag) => [`${tag}-alpine`, `${tag}-bookworm`, tag]);
    return [version, next ? variants : [...variants, 'alpine', 'bookworm', 'latest']];
  }),
);

/** The StatefulSet tutorial's web server. Differs: the real tags hold older releases of nginx */
const slimTags = ['0.7', '0.8', '0.21', '0.24'];

const echoTags = ['0.2.1', '0.2.3', '1.0', '1.0.0', 'latest'];

/** By the whole name, as containerd stores it. */
export const extraImages: ReadonlyMap<string, Image> = new Map([
  ...released('docker.io/library/redis', redisTags, makeRedis),
  ...tagged('docker.io/hashicorp/http-echo', echoTags, httpEchoImage),
  ...tagged('registry.k8s.io/nginx-slim', slimTags, makeNginx('1.27.5')),
  ['gcr.io/google-samples/kubernetes-bootcamp:v1', makeBootcamp(1)],
  ['docker.io/jocatalin/kubernetes-bootcamp:v1', makeBootcamp(1)],
  ['docker.io/jocatalin/kubernetes-bootcamp:v2', makeBootcamp(2)],
  ['gcr.io/google-containers/busybox:latest', makeBusybox('1.27.2')],
]);
