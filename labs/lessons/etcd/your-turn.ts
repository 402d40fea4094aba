/* The task: remove a leaked password from a ConfigMap, and from the versions that etcd keeps. */
import type { ConfigMap } from '../../cluster/api/index.ts';
import { listObjects, readObject } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ensure, type Start } from '../kit/starts/starts.ts';

const KEY = '/registry/configmaps/default/mailer';
const PASSWORD = 'tr0ub4dor';
/** The password in base64, as a Secret holds it. */
const ENCODED = 'dHIwdWI0ZG9y';
const HOST = 'smtp.example.com';
const CREATED = /^(secret|configmap)\/(\S+) created$/gm;

/**
 * Deletes every object that holds the password if the reader has copied it anywhere. That includes
 * `mailer`, so list this before `leaked`, which creates `mailer` again.
 */
export const noCopies: Start = ensure(
  (view) =>
    findCopies(view).every(
      ({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === 'mailer',
    ),
  'kubectl get secrets,configmaps -A -o json | ' +
    `jq '.items[] | select(.data | tostring | test("${PASSWORD}|${ENCODED}"))' | ` +
    'kubectl delete -f -',
);

export const leaked: Start = ensure(
  (view) => readObject<ConfigMap>(view, KEY)?.data?.['password'] === PASSWORD,
  'kubectl delete configmap mailer --ignore-not-found; kubectl create configmap mailer ' +
    `--from-literal=host=${HOST} --from-literal=password=${PASSWORD}`,
);

export function checkLeaked(view: LabView): string | undefined {
  if (view.history?.(KEY).some(hasPassword)) return undefined;
  return readObject(view, KEY)
    ? `\`mailer\` doesn’t have \`password=${PASSWORD}\`. Delete it, and create it again.`
    : '';
}

export function checkErased(view: LabView): string | undefined {
  const mailer = readObject<ConfigMap>(view, KEY);
  if (hasPassword(JSON.stringify(mailer ?? {}))) {
    return 'The ConfigMap `mailer` still contains the password.';
  }
  const isStored = (view.history?.(KEY) ?? []).some(hasPassword);
  if (mailer?.data?.['host'] !== HOST) {
    return `The application still needs \`mailer\`, with \`host=${HOST}\`.`;
  }
  if (isStored) return '`kubectl` no longer shows the password, but etcd still has it.';
  const copy = findCopies(view)[0];
  if (copy !== undefined) {
    return `\`${copy.metadata.name}\` has the password too, and \`etcdctl\` can read it there.`;
  }
  const former = createdKeys(view).find((key) => view.history?.(key).some(hasPassword));
  return former && `etcd still has the password in an old revision of \`${former}\`.`;
}

function hasPassword(value: string): boolean {
  return value.includes(PASSWORD) || value.includes(ENCODED);
}

/**
 * Finds the ConfigMaps and Secrets that contain the password. Secrets are included because moving
 * the password to one helps only if Secrets are encrypted at rest.
 */
function findCopies(view: LabView): ConfigMap[] {
  return ['secrets', 'configmaps']
    .flatMap((resource) => listObjects<ConfigMap>(view, `/registry/${resource}/`))
    .filter(({ data = {} }) => hasPassword(JSON.stringify(data)));
}

/**
 * The etcd keys of the Secrets and ConfigMaps that the reader created. They are taken from
 * kubectl's output, because the objects may have been deleted since.
 */
function createdKeys({ programs }: LabView): string[] {
  return programs.flatMap(({ output }) =>
    [...output.matchAll(CREATED)].map(([, kind, name]) => `/registry/${kind}s/default/${name}`),
  );
}
