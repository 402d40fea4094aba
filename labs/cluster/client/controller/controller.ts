import type { KubeObject } from '../../api/index.ts';
import type { Task } from '../../kernel/index.ts';
import type { ControllerContext, ControllerSettings } from './context.ts';
import { startReconciler, type Reconciler } from './reconciler.ts';

/**
 * A controller run by the controller manager. Only timer-driven ones implement `start` directly.
 */
export interface Controller {
  /** As in `--controllers`: `node-lifecycle-controller`. */
  readonly name: string;
  /** The service account in kube-system that it writes with, if not the manager's own user. */
  readonly account?: string;
  /** Multiplies `--kube-api-qps` and `--kube-api-burst` for a controller that needs more. */
  readonly rateFactor?: { readonly qps: number; readonly burst: number };
  /** The component named in its events, if that isn't `name`. */
  readonly eventSource?: string;
  /** For a controller that also depends on flags other than `--controllers`. */
  readonly isOn?: (
    settings: Pick<ControllerSettings, 'nodeRanges' | 'serviceAccountKeyFile' | 'signingFiles'>,
  ) => boolean;
  start(context: ControllerContext): Task<void>;
}

interface ControllerSpec<T extends KubeObject, S>
  extends Omit<Controller, 'start'>, Reconciler<T, S> {
  /** Runs before the caches sync, to log what the real controller logs at startup. */
  onStart?(context: ControllerContext): void;
  /** A second work queue, for cleaning up objects of another kind. */
  readonly secondary?: (context: ControllerContext) => Task<void>;
}

export function defineController<T extends KubeObject, S = undefined>(
  spec: ControllerSpec<T, S>,
): Controller {
  return {
    ...spec,
    *start(context) {
      spec.onStart?.(context);
      yield* startReconciler(context, spec);
      if (spec.secondary) yield* spec.secondary(context);
    },
  };
}
