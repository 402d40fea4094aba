/*
 * HAProxy's statistics for frontends, backends and servers, and the runtime commands that take a
 * server out of rotation and put it back.
 *
 *     curl lb:8404/stats;csv            ──► page.ts      ┐
 *                                                        ├──► rows.ts ──► csv.ts
 *     echo show stat | socat stdio PATH ──► commands.ts  ┘
 *
 * `columns-table.ts` lists the columns of HAProxy 2.6. Counters that the model doesn't track, such
 * as HTTP/2 frames and average times, are 0.
 *
 * Not modelled: the HTML and JSON pages, admin actions on the page, commands that `help` doesn't
 * list, interactive mode and TCP stats sockets.
 *
 * Source: Debian 12's HAProxy 2.6.12, queried on loopback with healthy, failing and stopped
 * servers.
 */
export { RuntimeCommands } from './commands.ts';
export type { WorkerState } from './overview.ts';
export { serveStats } from './page.ts';
