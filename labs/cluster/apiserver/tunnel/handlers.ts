/* These handlers load on demand, because a cluster doesn't need them to boot. */
export { serveLog } from './log.ts';
export { serveProxy } from './proxy.ts';
export { serveUpgrade } from './upgrade.ts';
