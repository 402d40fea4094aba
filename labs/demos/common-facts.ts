/* The facts that several demos assert, and the moves after which they do. */
import { none, requests, some, type Fact, type Where } from '../observers/account/facts.ts';
import type { ComponentName } from '../observers/state/state-shape.ts';
import type { Moves } from './demo.ts';

export const isOff = ({ off }: Moves): boolean => off.length > 0;
export const isOn = ({ off }: Moves): boolean => off.length === 0;
export const isUsed = ({ used }: Moves): boolean => used.length > 0;
export const isUnused = ({ used }: Moves): boolean => used.length === 0;

export const apiFails = requests('api', 'fails');
export const apiIsUnsettled = requests('api', 'unsettled');
/** For a sentence about something that's starting or stopping, which is true either way. */
export const apiMayFail = requests('api', 'works', 'unsettled', 'fails');
export const appFails = requests('app', 'fails');
export const appIsUnsettled = requests('app', 'unsettled');
export const appSeesErrors = requests('app', 'unsettled', 'fails');
/** For a sentence about one of several pods. */
export const appMayErr = requests('app', 'works', 'unsettled');
export const appMayFail = requests('app', 'works', 'unsettled', 'fails');

export const allHostsOn = none('host', { isOn: false });
export const someHostOff = some('host', { isOn: false });
export const listsDeadServer = some('backend', { isOn: false, isUp: true });
export const omitsLiveServer = some('backend', { isOn: true, isUp: false });
export const usesEveryServer = none('backend', { isUp: false });
export const hasStaleRule = some('rule', { service: 'shop', isLive: false });

export function component(name: ComponentName, where: Where<'component'>): Fact {
  return some('component', { name, ...where });
}

export function nodeIsReady(name: string, isReady: boolean): Fact {
  return some('node', { name, isReady });
}
