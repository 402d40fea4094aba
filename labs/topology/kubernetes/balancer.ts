import { haproxyUnit } from '../../cluster/balancer/unit.ts';
import { machinesOf, type TopologySpec } from '../spec.ts';
import { enabledUnit, type MachineFiles } from '../profiles/machine-files.ts';

/** The files of a load balancer host, with HAProxy configured for the API servers. */
export function balancerFiles(topology: TopologySpec): MachineFiles {
  return {
    '/etc/haproxy/haproxy.cfg': haproxyConfiguration(topology),
    ...enabledUnit('haproxy.service', haproxyUnit),
  };
}

/** The start of Debian's own haproxy.cfg, which has no frontend and no backend. */
const STOCK_CONFIGURATION = `global
\tlog /dev/log\tlocal0
\tlog /dev/log\tlocal1 notice
\tchroot /var/lib/haproxy
\tstats socket /run/haproxy/admin.sock mode 660 level admin
\tstats timeout 30s
\tuser haproxy
\tgroup haproxy
\tdaemon

defaults
\tlog\tglobal
\tmode\thttp
\toption\thttplog
\toption\tdontlognull
\ttimeout connect 5000
\ttimeout client  50000
\ttimeout server  50000
`;

/** HAProxy as installed, with a configuration for the API servers that the reader can copy. */
export function stockBalancerFiles(topology: TopologySpec): MachineFiles {
  return {
    ...balancerFiles(topology),
    '/etc/haproxy/haproxy.cfg': STOCK_CONFIGURATION,
    '/etc/haproxy/kubernetes.cfg.example': haproxyConfiguration(topology),
  };
}

/**
 * Proxies TCP and checks each server's `/healthz` over TLS, so a hung or draining server is taken
 * out of rotation. Statistics are on port 8404 and on Debian's default admin socket.
 *
 * Based on kubernetes/kubeadm docs/ha-considerations.md. The timings match the recordings of
 * real clusters.
 */
function haproxyConfiguration(topology: TopologySpec): string {
  const servers = machinesOf(topology, 'control-plane').map(
    ({ name, address }) => `    server ${name} ${address}:6443 check verify none\n`,
  );
  return `global
    log stdout format raw local0
    stats socket /run/haproxy/admin.sock mode 660 level admin
    stats timeout 30s
    daemon

defaults
    mode                    tcp
    log                     global
    option                  tcplog
    option                  dontlognull
    retries                 3
    timeout connect         5s
    timeout client          30m
    timeout server          30m
    timeout check           5s

listen stats
    bind *:8404
    mode http
    stats enable
    stats uri /stats
    stats refresh 10s

frontend apiserver
    bind *:6443
    default_backend apiserverbackend

backend apiserverbackend
    option httpchk

    http-check connect ssl
    http-check send meth GET uri /healthz
    http-check expect status 200

    balance     roundrobin
    default-server inter 2s fall 3 rise 2

${servers.join('')}`;
}
