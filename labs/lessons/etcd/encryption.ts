/* The steps that give the API server a key, and rewrite a Secret with it. */
import { parseOneYaml } from '../../cluster/encoding/yaml/yaml.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { wallSecondsOf } from '../api-objects.ts';
import { setUp, type Checklist } from '../checklists/index.ts';
import { holds, needsObject, see } from '../checklists/tasks.ts';
import type { LabView } from '../lesson.ts';
import { ran, wasRun } from '../programs.ts';
import { GET_KEY, SAFE } from './keys.ts';
import { hasRestartedWith } from './quota.ts';

export const CONFIG = '/etc/kubernetes/pki/enc.yaml';
export const PROVIDER_FLAG = '--encryption-provider-config';
const MANIFEST = manifestPath('kube-apiserver');
/** 32 bytes in base64. */
const KEY = /secret"?: *["']?[\w+/]{43}=/;

export function hasKey(config = ''): boolean {
  return KEY.test(config) && typeof parseOneYaml(config) !== 'string';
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
    ? '`enc.yaml` isn’t valid YAML. Compare its indentation and brackets with the example.'
    : '`enc.yaml` needs the whole key after `secret:`, all 44 characters.';
}

const hasFlag = (view: LabView): boolean =>
  view.file?.('cp-1', MANIFEST)?.includes(PROVIDER_FLAG) ?? false;

export const encrypt: Checklist = {
  requires: (view) =>
    hasKey(view.file?.('cp-1', CONFIG))
      ? needsObject(SAFE, 'the Secret `safe`')(view)
      : 'The API server won’t start without `enc.yaml` on `cp-1`. Do the previous step first.',
  tasks: [
    setUp(checkRestarted, (_, view) => hasFlag(view)),
    setUp((view) => (wasReadSinceEdit(view) ? undefined : '')),
    holds(isEncrypted),
    see(GET_KEY, /k8s:enc:/),
  ],
};

function checkRestarted(view: LabView): string | undefined {
  if (hasRestartedWith(view, 'kube-apiserver', PROVIDER_FLAG)) return undefined;
  return hasFlag(view)
    ? 'The API server is restarting. If it’s not back in a minute, check `crictl logs` on `cp-1`.'
    : '';
}

function wasReadSinceEdit(view: LabView): boolean {
  const edited = hasFlag(view) ? view.modifiedAt?.('cp-1', MANIFEST) : undefined;
  return view.programs.some(
    (one) =>
      ran(one, GET_KEY) &&
      one.output.includes(SAFE) &&
      wallSecondsOf(one.scene) > (edited ?? Infinity),
  );
}
