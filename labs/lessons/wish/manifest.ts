/* Checks for the step in which the reader edits a manifest, applies it and reads its status. */
import type { Deployment } from '../../cluster/api/index.ts';
import { parseOneYaml } from '../../cluster/encoding/yaml/yaml.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { reached, look, once } from '../kit/tasks/index.ts';

const BLOG = '/registry/deployments/default/blog';

const readManifest = (view: LabView) => view.file?.('workstation', '/root/blog.yaml');

export const written = reached((view, { programs }) => {
  const text = readManifest(view);
  if (text === undefined) {
    const hasTried = programs.some(({ command }) => /^kubectl create deploy\w* blog/.test(command));
    return hasTried ? 'There’s no `blog.yaml` yet. End the command with `> blog.yaml`.' : '';
  }
  if (!/kind"?: "?Deployment/.test(text)) {
    return '`blog.yaml` isn’t a Deployment’s manifest. Check the command, and its `-o yaml`.';
  }
  if (!/name"?: "?blog\b/.test(text)) return 'The Deployment in `blog.yaml` isn’t named `blog`.';
  return /image"?: "?\S*nginx\b/.test(text) ? undefined : 'The image in `blog.yaml` isn’t `nginx`.';
});

export const edited = reached((view) => {
  const parsed = parseOneYaml(readManifest(view) ?? '');
  if (typeof parsed === 'string') return '`blog.yaml` isn’t valid YAML now. Check its indentation.';
  const count: unknown = (parsed.value as Partial<Deployment> | null)?.spec?.replicas;
  if (count === 2) return undefined;
  if (count === 1) return readObject(view, BLOG) ? '`blog.yaml` still asks for one replica.' : '';
  return typeof count === 'number'
    ? `\`blog.yaml\` asks for ${count} replicas, not 2.`
    : '`blog.yaml` needs `replicas: 2`, indented under the first `spec`.';
});

export const statusSeen = once(
  (view) => (readObject<Deployment>(view, BLOG)?.status?.readyReplicas ?? 0) >= 2,
  'Its pods weren’t both running yet. Look again in a moment.',
  look('deployments/blog', {
    what: 'the `status` field',
    shows: /readyReplicas"?: ?\d/,
    field: /status/,
    tip: 'Add `-o yaml`, and read the end.',
    formats: ['yaml', 'json'],
  }),
);
