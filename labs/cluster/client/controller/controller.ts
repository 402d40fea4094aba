import type { KubeObject } from '../../api/index.ts';
import type { Task } from '../../kernel/index.ts';
import type { ControllerContext, ControllerSettings } from './context.ts';
import { startReconciler, type Reconciler } from './reconciler.ts';

/**
 * A controller run by the controller manager. Most are built with `defineController`; only
 * timer-driven controllers implement `start` themselves.
 */
export interface Controller {
  /** The name used in `--controllers`, such as `node-lifecycle-controller`. */
  readonly name: string;
  /**
   * The controller's service account in kube-system. If unset, it uses the manager's credentials.
   */
  readonly account?: string;
  /** Multiplies `--kube-api-qps` and `--kube-api-burst` for a controller that needs more. */
  readonly rateFactor?: { readonly qps: number; readonly burst: number };
  /** The component named in its events, if that isn't `name`. */
  readonly eventSource?: string;
  /** Whether the controller should run, if that depends on flags besides `--controllers`. */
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
