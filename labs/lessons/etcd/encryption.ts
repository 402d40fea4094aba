/* The steps that give the API server a key, and rewrite a Secret with it. */
import type { ObjectSnapshot } from '../../observers/scene-shape.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { wallSecondsOf } from '../kit/checks/api-objects.ts';
import { setUp, type Checklist } from '../kit/checklists/index.ts';
import { holds, needsObject, see } from '../kit/checklists/tasks.ts';
import { countServing } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ran, wasRun } from '../kit/checks/programs.ts';
import { fieldOf } from '../kit/starts/specs.ts';
import { addFlag, parseValue } from './flag.ts';
import { GET_KEY, SAFE } from './keys.ts';

export const CONFIG = '/etc/kubernetes/pki/enc.yaml';
export const PROVIDER_FLAG = `--encryption-provider-config=${CONFIG}`;
const MANIFEST = manifestPath('kube-apiserver');
/** 32 bytes in base64. */
const KEY = /[\w+/]{43}=/;

export function hasKey(config = ''): boolean {
  const parsed = parseValue(config) as ObjectSnapshot | undefined;
  return KEY.test(
    String(parsed && fieldOf(parsed, 'resources.0.providers.0.aescbc.keys.0.secret')),
  );
}

export function isEncrypted(view: LabView): boolean {
  return view.history?.(SAFE).at(-1)?.startsWith('k8s:enc:') ?? false;
}

export const encryptionKey: Checklist = {
  tasks: [
    setUp((view) => (wasRun(view, /head .*random|openssl rand/) ? undefined : '')),
    setUp(checkSaved),
    holds((view) => hasKey(view.file?.('cp-1', CONFIG))),
  ],
};

function checkSaved(view: LabView): string | undefined {
  const config = view.file?.('workstation', '/root/enc.yaml');
  if (!config) return '';
  if (hasKey(config)) return undefined;
  return KEY.test(config)
    ? '`enc.yaml` doesn’t match the example. Compare its indentation and brackets.'
    : '`enc.yaml` needs the whole key after `secret:`, all 44 characters.';
}

export const encrypt: Checklist = {
  requires: (view) =>
    hasKey(view.file?.('cp-1', CONFIG))
      ? needsObject(SAFE, 'the Secret `safe`')(view)
      : 'The API server won’t start without `enc.yaml` on `cp-1`. Do the previous step first.',
  tasks: [
    addFlag('kube-apiserver', PROVIDER_FLAG),
    setUp((view) => (wasReadSinceRestart(view) ? undefined : '')),
    holds(isEncrypted),
    see(GET_KEY, /k8s:enc:/),
  ],
};

function wasReadSinceRestart(view: LabView): boolean {
  if (!view.file?.('cp-1', MANIFEST)?.includes(PROVIDER_FLAG)) return false;
  // The old API server closes its port within a few seconds of the edit.
  const closed = view.modifiedAt!('cp-1', MANIFEST)! + 10;
  return view.programs.some(
    (one) =>
      ran(one, GET_KEY) &&
      one.output.includes(SAFE) &&
      wallSecondsOf(one.scene) > closed &&
      countServing(one.scene, 'kube-apiserver') > 0,
  );
}
