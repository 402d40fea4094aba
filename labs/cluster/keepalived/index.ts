/*
 * keepalived, which moves a virtual IP (VIP) between two load balancers.
 *
 * One load balancer in front of the API servers is a single point of failure, so kubeadm's guide
 * uses two, and clients reach whichever holds the VIP. The two keepalived daemons elect the holder
 * with the Virtual Router Redundancy Protocol (VRRP). The one with the higher priority becomes
 * master, holds the VIP and sends an advert every second. The backup takes over when the adverts
 * stop. A check script lowers the priority of a host whose HAProxy has failed.
 *
 *     Parent ── starts and restarts ──► VrrpProcess
 *                                        │  VirtualRouter: INIT, BACKUP, MASTER, FAULT
 *     peers ◄── vrrp/advert, each second ┤    └── VirtualAddresses: added, announced
 *                                        └─ ScriptTracker: runs vrrp_script
 *
 * Faults need no special handling. If the two hosts are partitioned, both become master, and each
 * client uses the one whose ARP announcement it received last: a split brain.
 *
 * `read-configuration.ts` parses keepalived.conf once per process, as the real daemon does, and
 * reports the same errors.
 *
 * Not modelled: Linux Virtual Server (`virtual_server`), sync groups, BFD, virtual MAC addresses,
 * IPv6, tracked interfaces, files and processes, notify scripts, email, SNMP, `include`, and
 * configuration parameters and conditionals. Each use of one is reported.
 *
 * Sources: the code and `--config-test` output of Debian 12's keepalived 2.2.7; RFC 3768; RFC 5798.
 */
import type { Program } from '../kernel/index.ts';
import { keepalived } from './keepalived.ts';

export { keepalivedUnit } from './unit.ts';
export type { KeepalivedView, VirtualRouterView } from './vrrp-process.ts';

export const keepalivedPrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/sbin/keepalived', keepalived],
]);
