/**
 * The worker that simulates one failure for each message, for the designer.
 * It shares the labs' engine: see scripts/build/plugins/worker-bundles.ts.
 */
import { profile as single } from '../../topology/profiles/kubernetes-profile.ts';
import { profile as paired } from '../../topology/profiles/kubernetes-vip-profile.ts';
import { runFailure } from '../../drill/index.ts';
import { runWithImports } from '../modules/index.ts';
import { kubernetesModules } from '../modules/kubernetes.ts';
import type { FailureReply, FailureRequest } from '../protocol/drill.ts';

/** The project compiles with DOM types, not worker types. */
interface WorkerScope {
  postMessage(reply: FailureReply): void;
  onmessage: ((event: { readonly data: FailureRequest }) => void) | null;
}

const scope = globalThis as unknown as WorkerScope;
scope.onmessage = ({ data: request }) => {
  const profile = request.design.loadBalancers > 1 ? paired : single;
  runWithImports(kubernetesModules, runFailure(request, profile)).then(
    (result) => scope.postMessage({ result }),
    (error: unknown) =>
      scope.postMessage({ error: error instanceof Error ? error.message : String(error) }),
  );
};
