/*
 * HAProxy, the load balancer in front of the API servers.
 *
 * A cluster with several API servers needs one endpoint that survives the loss of any of them, and
 * kubeadm's guide uses HAProxy for it. HAProxy forwards each connection to the next healthy server,
 * and checks health by requesting `/healthz` every two seconds. In TCP mode it doesn't inspect
 * traffic: TLS passes through, clients don't know which server they reach, and a request in flight
 * is lost if its server dies.
 *
 *     client ══► Worker ── Session ── Relay ══► server
 *                  │          ▲                    ▲
 *                  │       Backend: which one?     │ every 2 s: TLS, GET /healthz
 *                  │          └── Server: up? ◄── checkServer
 *     SIGUSR2 ──► Master
 *
 * systemd runs a master process, which starts a worker to handle traffic. A reload starts a new
 * worker that takes over the ports, and the old one exits when its last connection closes.
 * Reloading an invalid configuration changes nothing and logs the errors to the journal.
 *
 * `parse-configuration.ts` parses haproxy.cfg, `haproxy.ts` is the program, and `stats/` has the
 * statistics and the runtime API.
 *
 * Not modelled: HTTP inspection (HTTP mode also forwards bytes unchanged), ACLs, stick tables,
 * queues and limits, TLS termination, slow start and agent checks. `unsimulated.ts` reports each
 * line that asks for one of them.
 *
 * Sources: the HAProxy 2.6 manual, and the messages and timings of Debian 12's 2.6.12, observed
 * with dead, frozen, slow and misbehaving servers.
 */
import type { Program } from '../kernel/index.ts';
import { haproxy } from './haproxy.ts';

export { haproxy };
export { haproxyUnit } from './unit.ts';
export type { BalancerView, ServerView } from './worker.ts';

export const haproxyPrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/sbin/haproxy', haproxy],
]);
