/*
 * HAProxy and keepalived configuration. The timings are those of balancer.ts and keepalived.ts in
 * labs/topology/kubernetes/, because a report's interruptions depend on them. Unlike the labs,
 * which let readers notice a dead API server, the export moves clients away from it.
 *
 * Source: kubernetes/kubeadm docs/ha-considerations.md
 */
import { hostsOf, type Design, type Host } from '../design.ts';
import { addressOf, ENDPOINT_ADDRESS, type ExportedFile } from './settings.ts';

const CHECK_SCRIPT = `#!/bin/sh
# Fails if this host's HAProxy can't reach a healthy API server.
exec curl -sfk --max-time 2 https://localhost:6443/healthz -o /dev/null
`;

export function loadBalancerFiles(design: Design): ExportedFile[] {
  const haproxy = { path: 'haproxy/haproxy.cfg', text: haproxyConfiguration(design) };
  if (design.loadBalancers === 1) return [haproxy];
  return [
    haproxy,
    ...hostsOf(design, 'balancer').map((host, at) => ({
      path: `keepalived/${host.name}/keepalived.conf`,
      text: keepalivedConfiguration(host, at === 0),
    })),
    { path: 'keepalived/check_apiserver.sh', text: CHECK_SCRIPT },
  ];
}

function haproxyConfiguration(design: Design): string {
  const servers = hostsOf(design, 'control-plane').map(
    (node) => `    server ${node.name} ${addressOf(node)}:6443 check verify none`,
  );
  return `global
    log stdout format raw local0
    stats socket /run/haproxy/admin.sock mode 660 level admin
    stats timeout 30s
    chroot /var/lib/haproxy
    user haproxy
    group haproxy

defaults
    mode tcp
    log global
    option tcplog
    option dontlognull
    # If an API server doesn't accept the connection, try another one.
    option redispatch
    retries 1
    timeout connect 5s
    timeout check 5s
    # Watches and kubectl exec sessions can be idle for a long time.
    timeout client 30m
    timeout server 30m

# The statistics page has no authentication, so it listens only on loopback.
listen stats
    bind 127.0.0.1:8404
    mode http
    stats enable
    stats uri /stats
    stats refresh 10s

frontend apiserver
    bind *:6443
    default_backend apiserverbackend

backend apiserverbackend
    balance roundrobin
    option httpchk
    http-check connect ssl
    http-check send meth GET uri /healthz
    http-check expect status 200
    # Without shutdown-sessions, a kubelet stays connected to a server that has lost its etcd.
    default-server inter 2s fall 3 rise 2 on-marked-down shutdown-sessions
    # "verify none" affects only the health check. Clients' TLS passes through to the API server.
${servers.join('\n')}
`;
}

/** Has no `authentication` block: VRRP sends the password in clear text, so it protects nothing. */
function keepalivedConfiguration({ name }: Host, isPreferred: boolean): string {
  return `global_defs {
    router_id ${name}
    script_user root
    enable_script_security
}

# Ten failures in a row, about 30 seconds, lower this host's priority enough to give up the VIP.
vrrp_script check_apiserver {
    script "/etc/keepalived/check_apiserver.sh"
    interval 3
    weight -2
    fall 10
    rise 2
}

vrrp_instance VI_1 {
    state ${isPreferred ? 'MASTER' : 'BACKUP'}
    interface eth0
    virtual_router_id 51
    priority ${isPreferred ? 101 : 100}
    advert_int 1
    virtual_ipaddress {
        ${ENDPOINT_ADDRESS}
    }
    track_script {
        check_apiserver
    }
}
`;
}
