/* What the kubelet and the runtime note about each pod, for the kubelet's Inside view. */
import type { Pod } from '../api/index.ts';
import { podStatusText } from '../api/kinds/pod-printer.ts';
import type { Host } from '../kernel/index.ts';
import type { ContainerStore } from './runtime/container-store.ts';
import type { Sandbox } from './runtime/container.ts';

export type PodNote =
  /** The kubelet's watch has delivered a new pod, the start of its deletion, or its removal. */
  | { readonly type: 'assigned' | 'deleting' | 'removed' }
  /** The start and the end of an image pull, or its failure. */
  | { readonly type: 'pulling' | 'pulled'; readonly container: string }
  | { readonly type: 'started'; readonly container: string; readonly restarts: number }
  | { readonly type: 'killing'; readonly container: string; readonly why: string }
  | { readonly type: 'exited'; readonly container: string; readonly code: number }
  | {
      readonly type: 'back-off';
      readonly container: string;
      readonly waitUs: number;
      readonly isRuleEdited?: boolean;
    }
  /** Why a sync couldn't start the pod. */
  | { readonly type: 'failed'; readonly error: string }
  /** A status that the API server has accepted. `status` is as kubectl prints it. */
  | {
      readonly type: 'reported';
      readonly status: string;
      readonly phase: string | undefined;
      readonly isReady: boolean;
      readonly restarts: number;
    }
  | { readonly type: 'unreported' };

/** What the kubelet notes so that a failed request can name the pod that it was sent to. */
export interface PodJournal {
  /** Called when a pod has got its network, and so its IP address. */
  noteSandbox(pod: Pod, sandbox: Sandbox, store: ContainerStore): void;
  /** Called when the kubelet starts to stop a container, before any preStop hook. */
  noteKill(sandbox: Sandbox): void;
}

declare module '../kernel/journal.ts' {
  interface ChangeJournal {
    readonly pods: PodJournal;
  }

  interface Notes {
    pod: PodNote;
    /** By `namespace/name container kind`: a failed probe's output, or true. */
    probe: string | true;
    /** Whether a renewal of the node's Lease succeeded. */
    heartbeat: boolean;
  }
}

interface Named {
  readonly namespace?: string | undefined;
  readonly name?: string | undefined;
}

export function notePod(host: Host, { name, namespace }: Named, note: PodNote): void {
  host.kernel.journal?.add(host, 'pod', `${namespace}/${name}`, note);
}

/** @param pod As the API server returned it. */
export function noteReport(host: Host, pod: Pod): void {
  const { conditions = [], containerStatuses = [] } = pod.status ?? {};
  notePod(host, pod.metadata, {
    type: 'reported',
    status: podStatusText(pod),
    phase: pod.status?.phase,
    isReady: conditions.some(({ status, type }) => type === 'Ready' && status === 'True'),
    restarts: containerStatuses.reduce((sum, { restartCount }) => sum + restartCount, 0),
  });
}
