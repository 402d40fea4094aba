/* The task of adding a flag to a static pod's manifest on `cp-1`. */
import type { Pod } from '../../cluster/api/index.ts';
import { parseOneYaml } from '../../cluster/encoding/yaml/yaml.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import { countServing } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { reached, waiting, type StateCheck } from '../kit/tasks/index.ts';

/** The value of a YAML document, or undefined if it's invalid. */
export function parseValue(text: string): unknown {
  const parsed = parseOneYaml(text);
  return typeof parsed === 'string' ? undefined : parsed.value;
}

/** It's done once the pod runs with the flag, and the API is serving again. */
export function addFlag(pod: string, flag: string): StateCheck {
  const hasFlag = (object: unknown): boolean => {
    const command = (object as Partial<Pod> | undefined)?.spec?.containers?.[0]?.command;
    return Array.isArray(command) && command.includes(flag);
  };
  const readManifest = (view: LabView): string => view.file?.('cp-1', manifestPath(pod)) ?? '';
  const isSaved = (view: LabView): boolean => hasFlag(parseValue(readManifest(view)));
  return reached((view) => {
    const mirror = readObject<Pod>(view, `/registry/pods/kube-system/${pod}-cp-1`);
    if (hasFlag(mirror) && countServing(view.scene, 'kube-apiserver') > 0) return undefined;
    if (isSaved(view)) return waiting(`\`${pod}\` is restarting, which can take up to a minute.`);
    const [name = '', wanted] = flag.split('=');
    const [, value = wanted] = new RegExp(`${name}=([^\\s"']+)`).exec(readManifest(view)) ?? [];
    if (value !== wanted) return `The flag’s value is \`${value}\`, not \`${wanted}\`.`;
    const isTried = readManifest(view).includes(flag.split('-')[2]!);
    return isTried || countServing(view.scene, 'kube-apiserver') === 0
      ? 'The new line doesn’t match the other flags. Check its indentation and spelling, ' +
          'or use Undo.'
      : '';
  });
}
