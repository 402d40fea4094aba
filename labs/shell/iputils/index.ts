/**
 * `ping`: checks whether a host or pod is reachable, and measures the round-trip time.
 *
 * The target's kernel replies, so a ping says nothing about the applications running there. As in a
 * real cluster, a Service's ClusterIP doesn't reply, because kube-proxy's rules match only its
 * ports.
 *
 * Not modelled: IPv6 and other packet sizes.
 *
 * Source: iputils 20221126 on Debian 12
 */
import type { Program } from '../../cluster/kernel/index.ts';
import { ping } from './ping.ts';

export const iputilsPrograms: ReadonlyMap<string, Program> = new Map([['/usr/bin/ping', ping]]);
