/* Checks for the steps that give the API server a key, and rewrite the Secrets with it. */
import type { ObjectSnapshot } from '../../observers/scene-shape.ts';
import { findObject } from '../kit/checks/checks.ts';
import { ran as hasRun } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { fieldOf } from '../kit/starts/specs.ts';
import {
  condition,
  otherTarget,
  provided,
  ran,
  type Miss,
  type Since,
} from '../kit/tasks/index.ts';
import { parseValue } from './flag.ts';
import { SAFE } from './keys.ts';

export const CONFIG = '/etc/kubernetes/pki/enc.yaml';
export const PROVIDER_FLAG = `--encryption-provider-config=${CONFIG}`;
/** 32 bytes in base64. */
const KEY = /[\w+/]{43}=/;

export function hasKey(config = ''): boolean {
  const parsed = parseValue(config) as ObjectSnapshot | undefined;
  return KEY.test(
    String(parsed && fieldOf(parsed, 'resources.0.providers.0.aescbc.keys.0.secret')),
  );
}

export function isEncrypted(view: LabView, key = SAFE): boolean {
  return view.history?.(key).at(-1)?.startsWith('k8s:enc:') ?? false;
}

/** Goes by the program's own output, since the key may have gone into a variable or a file. */
export const generated = provided(
  ({ output }) =>
    /^[\w+/]{43}=$/.test(output.trim()) ? undefined : 'That isn’t 32 bytes in base64.',
  ran({ by: /base64\b|openssl rand/ }),
);

export function checkSaved(view: LabView): string | undefined {
  const config = view.file?.('workstation', '/root/enc.yaml');
  if (!config) return '';
  if (hasKey(config)) return undefined;
  return KEY.test(config)
    ? '`enc.yaml` doesn’t match the example. Compare its indentation and brackets.'
    : '`enc.yaml` needs the whole key after `secret:`, all 44 characters.';
}

export function checkCopied(view: LabView, { programs }: Since): string | undefined {
  if (hasKey(view.file?.('cp-1', CONFIG))) return undefined;
  const hasTried = programs.some(({ command }) => /^s?cp /.test(command));
  return hasTried ? `Your file isn’t at \`${CONFIG}\` on \`cp-1\` yet. Check the destination.` : '';
}

export const needs = [
  condition('the key in `enc.yaml` on `cp-1`', (view) => hasKey(view.file?.('cp-1', CONFIG))),
  condition('the Secret `safe`', (view) => isEncrypted(view) || !!findObject(view, SAFE)),
];

export function checkRewritten(view: LabView, { programs }: Since): string | Miss | undefined {
  if (!isEncrypted(view)) {
    const hasRead = programs.some((one) => hasRun(one, /kubectl (get|replace|apply) /));
    return hasRead ? 'etcd still has `safe` unencrypted, so it hasn’t been written back.' : '';
  }
  const left = view
    .objects?.('/registry/secrets/')
    .find(
      ({ metadata: { name, namespace } }) =>
        !isEncrypted(view, `/registry/secrets/${namespace}/${name}`),
    );
  return (
    left &&
    otherTarget(`\`${left.metadata.name}\` is still unencrypted. Add \`-A\` to get every Secret.`)
  );
}
