/* Checks for reading and deleting keys. They go by output: `etcdctl` succeeds for any key. */
import type { ConfigMap } from '../../cluster/api/index.ts';
import { findObject } from '../kit/checks/checks.ts';
import { matches, ran, requested } from '../kit/checks/programs.ts';
import {
  anyOf,
  exists,
  miss,
  output,
  provided,
  sent,
  type Miss,
  type RunCheck,
  type StateCheck,
} from '../kit/tasks/index.ts';

export const SHOP = '/registry/configmaps/default/shop';
export const SAFE = '/registry/secrets/default/safe';
export const PASSWORD = 'hunter2';
export const ENCODED = 'aHVudGVyMg==';
export const GET_KEY = /etcdctl get /;
const NO_SUCH_KEY = 'No key has that name, so `etcdctl` printed nothing. Check its spelling.';
const NONE_DELETED = miss('`etcdctl` printed 0, so no key was deleted. Check its spelling.');
const NO_NAMESPACE = miss(
  '`etcdctl` printed 0, so no key was deleted. The key has the namespace, `default`, before the ' +
    'name.',
);
const WHOLE_KEY = 'Give `etcdctl get` its whole key, and no flags.';

function withPassword(object: string, stored: string): StateCheck {
  return exists<ConfigMap>(object, ({ data }) =>
    data?.['password'] === stored
      ? undefined
      : `It needs \`password=${PASSWORD}\`. Delete it, and create it again.`,
  );
}

function read(what: string, shows: RegExp, tip: string): RunCheck {
  const check = output({ by: GET_KEY, what, shows, tip });
  return {
    ...check,
    judgeRun(program, view) {
      if (matches(program, /kubectl (get|describe) /)) {
        return miss('That asked the API server. Read etcd itself, with `etcdctl` on `cp-1`.');
      }
      const isEmpty = ran(program, GET_KEY) && program.output === '';
      return isEmpty ? miss(NO_SUCH_KEY) : check.judgeRun(program, view);
    },
  };
}

/** The start of a long listing may be all that's kept, so a range is given the benefit of doubt. */
const readSafe = (shows: RegExp, what = 'the Secret `safe` as etcd stores it'): RunCheck =>
  provided(
    ({ command }) =>
      command.includes(SAFE) || /\/registry\/secrets.*--prefix/.test(command)
        ? undefined
        : `That wasn’t the key of the Secret \`safe\`, which is \`${SAFE}\`.`,
    read(what, shows, WHOLE_KEY),
  );

export const shopCreated = withPassword('configmaps/shop', PASSWORD);
export const shopKey = read(
  'the key of `shop`',
  /\/registry\/configmaps\/default\/shop(?![\w.-])/,
  'It starts with `/registry/configmaps`.',
);
export const shopValue = read('the data in `shop`', /hunter2/, WHOLE_KEY);

export const safeCreated = withPassword('secrets/safe', ENCODED);
export const safeValue = readSafe(/aHVudGVyMg==|hunter2/);
export const safeInAnyForm = readSafe(/aHVudGVyMg==|hunter2|k8s:enc:/);
export const safeCiphertext = readSafe(/k8s:enc:/, 'the encrypted value of `safe`');

export const decoded = output({
  by: /base64\b|openssl (base64|enc) |jq .*@base64d|kubectl .*base64decode/,
  what: 'the password',
  shows: /hunter2/,
  tip: 'Decode just the value of `password`, without its quotes.',
});

const explainNoneDeleted = (command: string): Miss =>
  /\/configmaps\/shop\b/.test(command) ? NO_NAMESPACE : NONE_DELETED;

/** The tool is the lesson, so it isn't enough that the object is gone. */
export const shopDeleted: RunCheck = {
  topic: 'configmaps/shop',
  advise({ programs }) {
    const last = programs.findLast((one) => ran(one, /etcdctl del/));
    return last?.output.trim() === '0' ? explainNoneDeleted(last.command) : undefined;
  },
  judgeRun(program, view) {
    if (requested(program, /^DELETE .*\/configmaps\/shop\b/)) {
      return miss('That went through the API server. Create `shop` again, and use `etcdctl del`.');
    }
    if (!ran(program, /etcdctl del/)) return undefined;
    if (!/^[1-9]\d*\r?$|"deleted" ?: ?[1-9]/im.test(program.output)) {
      return explainNoneDeleted(program.command);
    }
    const isOwn = program.command.includes(SHOP) || !findObject(view, SHOP);
    return isOwn ? 'done' : miss(`That deleted another key, not \`${SHOP}\`.`);
  },
};

export const shopMissed = anyOf(
  sent('get', 'configmaps/shop', { status: 404 }),
  sent('get', 'configmaps/shop'),
);
