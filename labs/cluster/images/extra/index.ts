/**
 * The less common container images, which are loaded on demand. A node loads this module when it
 * pulls an image that the base catalogue doesn't have. A tag that is listed neither here nor in
 * `releases.ts` fails to pull.
 *
 * This folder also implements http-echo and the Kubernetes Basics tutorial's image.
 */
import { loadModule, type Generation } from '../../kernel/index.ts';
import type { Image } from '../../machine/index.ts';
import { apiClientImages } from '../api-clients/index.ts';
import { makeBusybox } from '../busybox.ts';
import { versionedImages, taggedImages, type Tags } from '../catalogue.ts';
import { makeNginx } from '../nginx.ts';
import { nginxTags } from '../nginx-tags.ts';
import { makeRedis } from '../redis/index.ts';
import { agnhostImage } from '../agnhost.ts';
import { makeAlpine, makeDebian, makeUbuntu } from '../distributions.ts';
import { makeHttpd } from '../httpd.ts';
import { makeMysql } from '../mysql.ts';
import { policyWebhookImage } from '../policy-webhook.ts';
import { findRelease } from '../releases.ts';
import { storefrontImage } from '../storefront.ts';
import { stressImage } from '../stress.ts';
import { withBase } from './bases.ts';
import { makeBootcamp } from './bootcamp.ts';
import { debugImages, withDebugTools } from './debug-images.ts';
import { httpEchoImage } from './http-echo.ts';

export { goproxy } from './goproxy.ts';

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

/** The tags that the Kubernetes documentation uses. */
const agnhostTags = ['2.39', '2.40', '2.45', '2.47', '2.53', '2.54', '2.57'];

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

/** Tags of the StatefulSet tutorial's web server. The real images contain older nginx releases. */
const slimTags = ['0.7', '0.8', '0.21', '0.24'];

const echoTags = ['0.2.1', '0.2.3', '1.0', '1.0.0', 'latest'];

const METRICS_SERVER = 'registry.k8s.io/metrics-server/metrics-server';

const metricsServerImage: Image = {
  programs: new Map([
    [
      '/metrics-server',
      function* (process, argv) {
        return yield* (yield* loadModule('metrics-server')).runMetricsServer(process, argv);
      },
    ],
  ]),
  files: {},
  entrypoint: ['/metrics-server'],
  command: [],
  size: 22_500_000,
};

/** Keyed by fully qualified name, as containerd stores it. */
export const extraImages: ReadonlyMap<string, Image> = new Map([
  ...versionedImages('docker.io/library/nginx', nginxTags, makeNginx).filter(([name]) =>
    name.includes('alpine'),
  ),
  ...versionedImages('docker.io/library/httpd', httpdTags, makeHttpd),
  ...versionedImages('docker.io/library/mysql', mysqlTags, makeMysql),
  ...versionedImages('docker.io/library/busybox', busyboxTags, makeBusybox),
  ...versionedImages('docker.io/library/ubuntu', ubuntuTags, makeUbuntu),
  ...versionedImages('docker.io/library/debian', debianTags, makeDebian),
  ...taggedImages('docker.io/library/alpine', alpineTags, makeAlpine('3.24.4')),
  ...taggedImages('registry.k8s.io/busybox', ['1.27.2', 'latest'], makeBusybox('1.27.2')),
  ...taggedImages(
    'registry.k8s.io/e2e-test-images/busybox',
    ['1.29-4', '1.36.1-1'],
    makeBusybox('1.36.1'),
  ),
  ...taggedImages('registry.k8s.io/e2e-test-images/agnhost', agnhostTags, agnhostImage),
  ['registry.k8s.io/serve_hostname:latest', { ...agnhostImage, command: ['serve-hostname'] }],
  ...taggedImages('docker.io/polinux/stress', ['latest', '1.0.4'], stressImage),
  ['registry.example.com/storefront:1.4', storefrontImage],
  ['registry.example.com/policy-webhook:1.0', policyWebhookImage],
  ...apiClientImages,
  ...debugImages,
  ...versionedImages('docker.io/library/redis', redisTags, makeRedis),
  ...taggedImages('docker.io/hashicorp/http-echo', echoTags, httpEchoImage),
  ...taggedImages('registry.k8s.io/nginx-slim', slimTags, makeNginx('1.27.5')),
  ...taggedImages(METRICS_SERVER, ['v0.7.2', 'v0.8.0', 'v0.8.1', 'v0.9.0'], metricsServerImage),
  ['gcr.io/google-samples/kubernetes-bootcamp:v1', makeBootcamp(1)],
  ['docker.io/jocatalin/kubernetes-bootcamp:v1', makeBootcamp(1)],
  ['docker.io/jocatalin/kubernetes-bootcamp:v2', makeBootcamp(2)],
  ['gcr.io/google-containers/busybox:latest', makeBusybox('1.27.2')],
]);

export const extraCatalogue = {
  names: [...extraImages.keys()],
  find: (whole: string): Image | undefined => extraImages.get(whole) ?? findRelease(whole),
};

/** A generation's images. A saved lab expects a later image to be missing. */
export function catalogueOf({
  hasApiExtensions,
  hasDebugTools,
  hasImageBases,
}: Generation): typeof extraCatalogue {
  const isOffered = (name: string): boolean => {
    if (name.startsWith(METRICS_SERVER)) return hasApiExtensions === true;
    if (debugImages.has(name)) return hasDebugTools === true;
    return true;
  };
  return {
    names: extraCatalogue.names.filter(isOffered),
    find(whole) {
      const found = isOffered(whole) ? extraCatalogue.find(whole) : undefined;
      const image = found && hasImageBases ? withBase(whole, found) : found;
      return image && hasDebugTools ? withDebugTools(image) : image;
    },
  };
}
