import type { ComponentState, Scene } from '../../../../labs/host/protocol/protocol.ts';
import { onHost } from '../actions/action.ts';
import { runModeOf } from '../actions/component-actions.ts';
import type { LogFeed } from './details.ts';

/** The commands avoid `kubectl logs`, which fails just when a component's logs matter most. */
export function componentLogs(scene: Scene, component: ComponentState): LogFeed | undefined {
  const { host, name } = component;
  const mode = runModeOf(scene, component);
  if (mode === 'systemd service') {
    return {
      source: { type: 'journal', host, unit: name },
      command: onHost(host, `journalctl -u ${name} -n 20`),
    };
  }
  const pod =
    mode === 'static pod'
      ? `${name}-${host}`
      : scene.cluster?.pods.find(({ node, owner }) => node === host && owner?.name === name)?.name;
  if (pod === undefined) return undefined;
  return {
    source: { type: 'pod', host, namespace: 'kube-system', name: pod },
    command: onHost(host, `tail -n 20 /var/log/pods/*/${name}/*.log`),
  };
}
