/* Loaded on demand, since a cluster boots without them. */
export { serveLog } from './log.ts';
export { serveProxy } from './proxy.ts';
export { serveUpgrade } from './upgrade.ts';
