/*
 * The state of the cluster at the start of a step. The default is a healthy cluster: every host is
 * on, the network and disks work, nothing is frozen, every service runs and every original file is
 * in place. Each `Start` describes one difference from that:
 *
 *     starts: {
 *       'two-down': [stopped('etcd-2', 'etcd')],
 *       restore: [fileExists('cp-1', '/root/a.db', 'ssh cp-1 etcdctl snapshot save /root/a.db')],
 *     },
 *
 * *Solve this step* restores this state, applying the entries in order, before it types the
 * solution. See labs/host/repair.
 */
import { manifestPath } from '../../../topology/static-pods.ts';
import { findLostSite } from '../checks/checks.ts';
import type { LabView } from '../definition/lesson.ts';

/** One difference from a healthy cluster. */
export type Start =
  | { readonly kind: 'off'; readonly machine: string }
  | { readonly kind: 'left-alone'; readonly machine: string }
  | { readonly kind: 'outage' }
  | { readonly kind: 'stopped'; readonly machine: string; readonly unit: string }
  | { readonly kind: 'shelved'; readonly machine: string; readonly pod: string }
  | { readonly kind: 'frozen'; readonly machine: string; readonly program: string }
  | { readonly kind: 'cut'; readonly from: string; readonly to: string }
  | { readonly kind: 'jumped'; readonly days: number }
  | { readonly kind: 'leads'; readonly machine: string; readonly program: string }
  | { readonly kind: 'key'; readonly key: string; readonly line: string }
  | {
      readonly kind: 'file';
      readonly machine: string;
      readonly path: string;
      readonly text: string;
      readonly line: string;
      /** The static pod that can't run while the file contains `text`. */
      readonly brokenPod?: string;
    }
  | {
      readonly kind: 'seen';
      readonly isSo: (view: LabView) => boolean;
      readonly line: string;
      /**
       * Describes a mistake that blocks the step. The reader sees this instead of the check's
       * message.
       */
      readonly findProblem?: (view: LabView) => string | undefined;
    };

/** A host is powered off. */
export function off(machine: string): Start {
  return { kind: 'off', machine };
}

/** A systemd unit is stopped: `stopped('worker-1', 'kubelet')`. */
export function stopped(machine: string, unit: string): Start {
  return { kind: 'stopped', machine, unit };
}

/** A static pod is stopped by moving its manifest to /root: `manifestMoved('cp-2', 'etcd')`. */
export function manifestMoved(machine: string, pod: string): Start {
  return { kind: 'shelved', machine, pod };
}

/** A process was sent SIGSTOP: `frozen('cp-1', 'kube-controller-manager')`. */
export function frozen(machine: string, program: string): Start {
  return { kind: 'frozen', machine, program };
}

/** Two hosts are partitioned from each other, in both directions. */
export function cut(from: string, to: string): Start {
  return { kind: 'cut', from, to };
}

/** The calendar is at least `days` ahead. A jump can't be undone, so it may be further. */
export function jumped(days: number): Start {
  return { kind: 'jumped', days };
}

/** This host's etcd member or controller manager is the leader: `leads('cp-1', 'etcd')`. */
export function leads(machine: string, program: 'etcd' | 'kube-controller-manager'): Start {
  return { kind: 'leads', machine, program };
}

/**
 * A key exists in etcd, with any value. If it doesn't, `line` is typed in the first terminal to
 * create it. This works for API objects too: `/registry/configmaps/default/colours`.
 */
export function keyExists(key: string, line: string): Start {
  return { kind: 'key', key, line };
}

/** A file exists on a host. If it doesn't, `line` is typed in the first terminal to create it. */
export function fileExists(machine: string, path: string, line: string): Start {
  return { kind: 'file', machine, path, text: '', line };
}

/**
 * A file contains `text`, such as a flag that the previous step misspelled. `line` is the command
 * that makes this edit to the original file.
 */
export function fileContains(machine: string, path: string, text: string, line: string): Start {
  return { kind: 'file', machine, path, text, line };
}

/** Like `fileContains`, for a mistake that stops a static pod. Solve doesn't wait for that pod. */
export function brokenManifest(machine: string, pod: string, text: string, line: string): Start {
  return { kind: 'file', machine, path: manifestPath(pod), text, line, brokenPod: pod };
}

/** A custom condition: `line` is typed unless `isSo` returns true for the current view. */
export function ensure(isSo: (view: LabView) => boolean, line: string): Start {
  return { kind: 'seen', isSo, line };
}

/**
 * Requires the result of an earlier step. If `isSo` returns false, `lines` are typed as one
 * compound command. They may contain here-documents, so you can pass that step's solution.
 */
export function doneBy(isSo: (view: LabView) => boolean, lines: readonly string[]): Start {
  return ensure(isSo, `{\n${lines.join('\n')}\n}`);
}

/**
 * Solve powers the host on and reconnects it, but leaves its files, services and etcd as they are.
 */
export function leftAlone(machine: string): Start {
  return { kind: 'left-alone', machine };
}

/**
 * Tells Solve not to wait for a healthy control plane, because the step's other conditions take it
 * down, as expired certificates do.
 */
export const outage: Start = { kind: 'outage' };

/** The workers' websites are up. Their pods are recreated if the reader has deleted them. */
export const answering: Start = ensure(
  ({ scene }) => findLostSite(scene) === undefined,
  'kubectl apply -f web.yaml; sleep 10',
);
