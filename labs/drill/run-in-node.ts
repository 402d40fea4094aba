import '../host/modules/preload.ts';
import { runPreloaded } from '../cluster/kernel/index.ts';
import type { FailureResult } from '../designer/results.ts';
import { parts } from '../host/parts.ts';
import type { FailureRequest } from '../host/protocol/drill.ts';
import { runFailure } from './index.ts';

export async function runFailureInNode(request: FailureRequest): Promise<FailureResult> {
  const profile = await parts.profile(
    request.design.loadBalancers > 1 ? 'kubernetes-vip' : 'kubernetes',
  );
  return runPreloaded(runFailure(request, profile));
}
