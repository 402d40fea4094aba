import { machinesOf, type MachineSpec, type TopologySpec } from '../spec.ts';
import type { MachineFiles } from '../profiles/machine-files.ts';

/** The sample application's manifest on the workstation. */
export const APPLICATION_PATH = '/root/web.yaml';

/** The host directory that is mounted as nginx's document root. */
const PAGES = '/srv/www';

/** The page names its node, so a response shows which replica served it. */
export function pageFiles({ name }: MachineSpec): MachineFiles {
  return { [`${PAGES}/index.html`]: `<h1>Hello from ${name}</h1>\n` };
}

/**
 * One nginx pod per worker, on the host's port 80.
 *
 * A real team would use a Deployment. These are bare pods pinned to their nodes, so a lost one only
 * comes back when the manifest is applied again.
 */
export function applicationManifest(topology: TopologySpec): string {
  return machinesOf(topology, 'worker').map(podManifest).join('---\n');
}

function podManifest({ name }: MachineSpec, at: number): string {
  return `apiVersion: v1
kind: Pod
metadata:
  name: web-${at + 1}
  labels:
    app: web
spec:
  nodeName: ${name}
  hostNetwork: true
  containers:
  - name: nginx
    image: nginx
    volumeMounts:
    - name: pages
      mountPath: /usr/share/nginx/html
  volumes:
  - name: pages
    hostPath:
      path: ${PAGES}
`;
}
