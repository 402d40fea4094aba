/* The steps that read and delete keys. They go by output: `etcdctl` succeeds for any key. */
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { added, exists, holds, needsObject, see } from '../kit/checklists/tasks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { kubectlOn, matches, ran, wasRun } from '../kit/checks/programs.ts';

export const SHOP = '/registry/configmaps/default/shop';
export const SAFE = '/registry/secrets/default/safe';
export const GET_KEY = /etcdctl get /;
const DELETE_KEY = /etcdctl del \/registry\//;
const GET_CONFIG_MAPS = kubectlOn('get|describe', 'cm|configmaps?');
const NO_SUCH_KEY = 'No key has that name, so `etcdctl` printed nothing. Check its spelling.';

export const find: Checklist = {
  tasks: [
    exists(SHOP),
    ranOnce((one) => ran(one, GET_KEY) && one.output.includes(SHOP), adviseSpelling),
    see(GET_KEY, /"name":"shop"/, adviseSpelling),
  ],
};

export const secret: Checklist = {
  tasks: [
    exists(SAFE),
    ranOnce((one) => ran(one, GET_KEY) && one.output.includes('"name":"safe"'), adviseSpelling),
    added(ranOnce((one) => ran(one, /base64 |jq /) && one.output.includes('hunter2'))),
  ],
};

export const deleteKey: Checklist = {
  requires: needsObject(SHOP, 'the ConfigMap `shop`'),
  tasks: [
    ranOnce(
      (one) => ran(one, DELETE_KEY) && /^[1-9]\d*\r?$|"deleted" ?: ?[1-9]/im.test(one.output),
      (view) =>
        wasRun(view, DELETE_KEY)
          ? 'That printed 0, so no key was deleted. Check its spelling.'
          : undefined,
    ),
    holds((view) => {
      const deleted = view.programs.findLastIndex((one) => ran(one, DELETE_KEY));
      return view.programs.slice(deleted).some((one) => matches(one, GET_CONFIG_MAPS));
    }),
  ],
};

function adviseSpelling({ programs }: LabView): string | undefined {
  return programs.findLast((one) => ran(one, GET_KEY))?.output === '' ? NO_SUCH_KEY : undefined;
}
