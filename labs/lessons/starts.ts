/*
 * How a cluster stands when a step begins. A cluster is whole unless a step says otherwise: every
 * machine has power, cables and disks are well, nothing is frozen, every service runs and every
 * file that a machine was delivered with is in its place. Each value below is one difference:
 *
 *     starts: {
 *       'two-down': [stopped('etcd-2', 'etcd')],
 *       restore: [fileExists('cp-1', '/root/a.db', 'ssh cp-1 etcdctl snapshot save /root/a.db')],
 *     },
 *
 * *Solve this step* leads back to that state before it types the printed solution: see
 * labs/host/repair. It brings the values about in their order.
 */
import { manifestPath } from '../topology/static-pods.ts';
import { findLostSite } from './checks.ts';
import type { LabView } from './lesson.ts';

/** One thing that is other than in a whole cluster. */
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
      /** The static pod that can't run while the file has the text. */
      readonly brokenPod?: string;
    }
  | {
      readonly kind: 'seen';
      readonly isSo: (view: LabView) => boolean;
      readonly line: string;
      /** A mistake that blocks the step. The card shows it instead of the check's result. */
      readonly findProblem?: (view: LabView) => string | undefined;
    };

/** A machine has no power. */
export function off(machine: string): Start {
  return { kind: 'off', machine };
}

/** A service of systemd is stopped: `stopped('worker-1', 'kubelet')`. */
export function stopped(machine: string, unit: string): Start {
  return { kind: 'stopped', machine, unit };
}

/** A static pod's manifest lies in /root, so that the pod is gone: `shelved('cp-2', 'etcd')`. */
export function shelved(machine: string, pod: string): Start {
  return { kind: 'shelved', machine, pod };
}

/** A program of a machine was sent SIGSTOP: `frozen('cp-1', 'kube-controller-manager')`. */
export function frozen(machine: string, program: string): Start {
  return { kind: 'frozen', machine, program };
}

/** The cable between two machines is cut, in both directions. */
export function cut(from: string, to: string): Start {
  return { kind: 'cut', from, to };
}

/** The calendar is at least `days` ahead. A jump can't be undone, so it may be further. */
export function jumped(days: number): Start {
  return { kind: 'jumped', days };
}

/** Of the members, or the controller managers, this machine's leads: `leads('cp-1', 'etcd')`. */
export function leads(machine: string, program: 'etcd' | 'kube-controller-manager'): Start {
  return { kind: 'leads', machine, program };
}

/**
 * etcd has a key, whatever its value. `line` makes it, typed into the first terminal. An object of
 * the API is a key, too: `/registry/configmaps/default/colours`.
 */
export function keyExists(key: string, line: string): Start {
  return { kind: 'key', key, line };
}

/** A machine has a file. `line` makes it, typed into the first terminal. */
export function fileExists(machine: string, path: string, line: string): Start {
  return { kind: 'file', machine, path, text: '', line };
}

/**
 * A file of a machine has a text in it, such as a flag that the step before misspelt. `line` writes
 * it into the file as it was delivered.
 */
export function fileSays(machine: string, path: string, text: string, line: string): Start {
  return { kind: 'file', machine, path, text, line };
}

/** Like `fileSays`, for a mistake that stops a static pod. Solve doesn't wait for that pod. */
export function brokenManifest(machine: string, pod: string, text: string, line: string): Start {
  return { kind: 'file', machine, path: manifestPath(pod), text, line, brokenPod: pod };
}

/** For all that has no word above: `line` is typed unless `isSo`, which looks as a check does. */
export function seen(isSo: (view: LabView) => boolean, line: string): Start {
  return { kind: 'seen', isSo, line };
}

/**
 * The result of an earlier step, in a lab where each step builds on the last. Unless `isSo`, the
 * lines are typed as one command, so they may be that step's solution, here-documents included.
 */
export function doneBy(isSo: (view: LabView) => boolean, lines: readonly string[]): Start {
  return seen(isSo, `{\n${lines.join('\n')}\n}`);
}

/** A host gets power and a network, but its files, services and etcd member aren't repaired. */
export function leftAlone(machine: string): Start {
  return { kind: 'left-alone', machine };
}

/** The other starts take the control plane down, as expired certificates do: don't wait for it. */
export const outage: Start = { kind: 'outage' };

/** The workers' web sites answer, which a visit needs: a reader may have deleted their pods. */
export const answering: Start = seen(
  ({ scene }) => findLostSite(scene) === undefined,
  'kubectl apply -f web.yaml; sleep 10',
);
