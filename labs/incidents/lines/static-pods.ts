/* Lines and checks for incidents that break a static pod. */
import type { Shortcut } from '../incident.ts';

/** Reads the newest container's log from the runtime, which works without the API server. */
export function containerLog(component: string): string {
  return `ssh cp-1 'crictl logs --tail=15 $(crictl ps -a -q --name ${component} | head -1)'`;
}

export const duplicateManifest: Shortcut = {
  when: `ssh cp-1 'grep -h " component: " /etc/kubernetes/manifests/*' | sort | uniq -d | grep .`,
  reason:
    'Two files in `/etc/kubernetes/manifests` on `cp-1` define the same pod. The kubelet reads ' +
    'every file there that doesn’t start with a dot, whatever its extension, so a backup can ' +
    'override the real manifest. Move it out of that directory.',
};

/** Ends the explanation of a cause whose fix edits a manifest while the API is down. */
export const AFTER_KUBELET_RESTART =
  '\n\nIf the kubelet or the host has restarted during the outage, restart the kubelet again ' +
  'after your edit. Until it has reached an API server, it replaces no static pods.';

/** Runs a sed script on a static pod manifest. The script can't contain quotes. */
export function editManifest(host: string, component: string, script: string): string {
  return `ssh ${host} "sed -i '${script}' /etc/kubernetes/manifests/${component}.yaml"`;
}
