/* Setup lines and checks for incidents that affect the default topology's workers. */
import type { Expectation, Shortcut } from '../incident.ts';
import { writeFile } from './hosts.ts';

export const workers: readonly string[] = ['worker-1', 'worker-2'];

/** Runs `command`, which must not contain single quotes, on each worker. */
export function onWorkers(command: string): string {
  return workers.map((host) => `ssh ${host} '${command}'`).join(' && ');
}

/** Exits with 0 if the command `test` succeeds for any worker. `$host` holds the worker's name. */
export function onAnyWorker(test: string): string {
  return `for host in ${workers.join(' ')}; do ${test} && exit 0; done; exit 1`;
}

export const FIREWALL_RULES = '/etc/firewall/rules.sh';

const firewallRules = `#!/bin/sh
# Host firewall. Apply changes with: systemctl restart firewall
iptables -F INPUT
iptables -F OUTPUT
iptables -A INPUT -p tcp --dport 111 -j DROP
iptables -A OUTPUT -p tcp --dport 25 -j DROP
`;

const firewallUnit = `[Unit]
Description=Load the host firewall rules

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh ${FIREWALL_RULES}

[Install]
WantedBy=multi-user.target
`;

/**
 * Installs a firewall script that runs at boot, so that a bad rule added to it survives a reboot.
 */
export const installFirewall: readonly string[] = [
  ...workers.flatMap((host) => [
    writeFile(host, FIREWALL_RULES, firewallRules),
    writeFile(host, '/etc/systemd/system/firewall.service', firewallUnit),
  ]),
  onWorkers('systemctl daemon-reload && systemctl enable --now firewall'),
];

/**
 * Detects a firewall that was disabled for good. It inspects the boot configuration rather than the
 * live rules, so the reader may flush the rules while debugging.
 */
export const removedFirewall: Shortcut = {
  when: onAnyWorker(
    `ssh $host '! systemctl is-enabled firewall || ! grep "^[^#]*dport 111" ${FIREWALL_RULES}'`,
  ),
  reason:
    'A worker will boot without its firewall, including the rules that had nothing to do with ' +
    'this incident. Keep `firewall.service` enabled, and change only the rules that are wrong.',
};

/** `storefront` has a pod on every worker, so this reaches each kubelet. */
export const logsAndExecWork: Expectation = {
  run:
    'for pod in $(kubectl get pods -l app=storefront -o name); do ' +
    'timeout 5 kubectl logs --tail=1 $pod && timeout 5 kubectl exec $pod -- true || exit 1; done',
  otherwise: '`kubectl logs` or `kubectl exec` fails for a pod on one of the workers.',
};

/**
 * Detects a kubelet that accepts anonymous or unauthorized requests. The test request comes from
 * the control plane node, because a firewall may rightly block other hosts.
 */
export const unprotectedKubelet: Shortcut = {
  when: onAnyWorker(
    `{ ssh cp-1 "curl -sk -m 5 -o /dev/null -w '%{http_code}' https://$host:10250/pods" | ` +
      'grep -E "200|403" || ssh $host grep mode:.AlwaysAllow /var/lib/kubelet/config.yaml; }',
  ),
  reason:
    'A kubelet now accepts anonymous requests, or authorizes every request. Its API runs ' +
    'commands in any container on the node, so it needs both checks. Set ' +
    '`authentication.anonymous.enabled` to `false` and `authorization.mode` to `Webhook`.',
};

export const bypassedLoadBalancer: Shortcut = {
  when: onAnyWorker('ssh $host ss -tnp | grep "10.0.0.21:6443 .*kubelet"'),
  reason:
    'A kubelet now connects straight to `cp-1`. It will lose the API when that node is replaced, ' +
    'however many control plane nodes there are by then. Send it through the load balancer, `lb`.',
};
