import { hash32 } from '../../kernel/index.ts';

/**
 * Normalizes an image name: `nginx` becomes `docker.io/library/nginx:latest`. A digest takes
 * precedence over a tag.
 *
 * Source: distribution/reference `ParseNormalizedNamed`, `TagNameOnly`
 */
export function normalizeImageName(image: string): string {
  const [first = '', ...rest] = image.split('/');
  const hasHost = rest.length > 0 && (/[.:]/.test(first) || first === 'localhost');
  const path = hasHost ? image : `docker.io/${rest.length > 0 ? image : `library/${image}`}`;
  if (path.includes('@')) return path.replace(/:[^:/@]*@/, '@');
  return path.slice(path.lastIndexOf('/')).includes(':') ? path : `${path}:latest`;
}

/** Strips the tag or digest, leaving for example `docker.io/library/nginx`. */
export function repositoryOf(whole: string): string {
  return whole.replace(/@.*$|:[^:/]*$/, '');
}

/** A stable, made-up digest reference, such as `docker.io/library/nginx@sha256:…`. */
export function digestNameOf(whole: string): string {
  if (whole.includes('@')) return whole;
  const part = (at: number): string => hash32(`${at}/${whole}`).toString(16).padStart(8, '0');
  return `${repositoryOf(whole)}@sha256:${[0, 1, 2, 3, 4, 5, 6, 7].map(part).join('')}`;
}

/**
 * Returns an error message if the image name is invalid.
 *
 * Source: kubelet/util/parsers `ParseImageName`; distribution/reference errors
 */
export function checkImageName(image: string): string | undefined {
  const part = /^(?:[\w.-]+(?::\d+)?\/)?[\w./-]+(?::[\w][\w.-]{0,127})?(?:@sha256:[\da-f]{64})?$/;
  const name = image.replace(/@.*$|:[^:/]*$/, '');
  const path = name.replace(/^(?:[^/]*[.:][^/]*|localhost)\//, '');
  const isLower = path === path.toLowerCase();
  if (part.test(image) && isLower) return undefined;
  const inLibrary = name === path && !path.includes('/') ? `library/${path}` : path;
  const why = isLower ? '' : `: repository name (${inLibrary}) must be lowercase`;
  return `couldn't parse image name "${image}": invalid reference format${why}`;
}
