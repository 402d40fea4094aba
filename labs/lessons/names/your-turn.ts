/**
 * The cross-namespace task. A DNS alias, a search domain and a hosts entry all solve it, so the
 * evidence is a request from the client that succeeded after the reader's last change.
 */
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { matches, ran } from '../kit/checks/programs.ts';

export const CLIENT_KEY = '/registry/pods/billing/client';
export const ALIAS_KEY = '/registry/services/specs/billing/shop';

const REQUEST = /kubectl exec (pods?\/)?client .*\b(wget|curl)\b/;
const SHORT_NAME = /[\s'"](http:\/\/)?shop(:80)?\/?(['"\s]|$)/;
/**
 * Matches a script for `sh -c` whose exit code doesn't reflect the request, because another command
 * follows it. A pipe to `grep` is allowed, since `grep` fails when the request does.
 */
const HIDES_RESULT = /\b(wget|curl)\b.*(;|&\s*$|\|(?!\s*grep\b))/;
const CHANGE = /kubectl (create|apply|delete|edit|patch|replace|expose|run) /;

export function checkShortName(view: LabView): string | undefined {
  const service = findObject(view, ALIAS_KEY)?.spec;
  // `kubectl create service externalname` sets a selector too, which has no effect.
  if (service?.['selector'] !== undefined && service['type'] !== 'ExternalName') {
    return (
      'The Service `shop` in `billing` has a selector, which only matches pods in its own ' +
      'namespace. The request has to reach the shop in `default`.'
    );
  }
  if (findObject(view, '/registry/pods/default/client') !== undefined) {
    return 'The client has to stay in `billing`. Delete the one in `default`.';
  }
  const changed = view.programs.findLastIndex((program) => ran(program, CHANGE));
  const last = view.programs.slice(Math.max(0, changed)).findLast((one) => matches(one, REQUEST));
  if (last === undefined) return service === undefined ? '' : 'Now send the request.';
  if (!SHORT_NAME.test(last.command)) return 'The client’s URL can’t change. Test `http://shop/`.';
  if (HIDES_RESULT.test(last.command)) {
    return 'The rest of that line hides whether the request worked. Run the request by itself.';
  }
  if (last.code === 0) return undefined;
  if (/^shop(\.default(\.svc)?)?$/.test(String(service?.['externalName']))) {
    return 'Search domains don’t apply to an alias, so it needs a fully qualified name.';
  }
  return service === undefined
    ? 'The last request from `client` to `http://shop/` failed.'
    : 'The request failed. Check the Service, and retry in 30 seconds in case CoreDNS ' +
        'caches answers.';
}
