import type { ApiRequestState } from '../../../../labs/host/protocol/protocol.ts';
import ApiStages from './ApiStages.tsx';
import Sentence from '../../../diagram/inside/Sentence.tsx';

/** The stages that the reader's latest request passed, and how it ended. */
export default function LatestRequest({ request }: { request: ApiRequestState | undefined }) {
  const isBad = request !== undefined && !request.isWaiting && (request.status ?? 500) >= 400;
  return (
    <>
      <div class="q-api-dock">
        <ApiStages request={request} />
      </div>
      <Sentence frame={{ text: conclude(request), isBad }} />
    </>
  );
}

function conclude(request: ApiRequestState | undefined): string {
  if (!request) return 'Run a `kubectl` command to see each check that its request has to pass.';
  const { isWaiting, stages, status } = request;
  const refused = stages.find(({ outcome }) => outcome === 'refused');
  if (refused)
    return `The request stopped at ${refused.stage.replace('-', ' ')}, so nothing changed.`;
  if (isWaiting) return 'The API server hasn’t responded yet.';
  if (status === undefined) return 'No API server answered the request.';
  if (status >= 400) return `The API server responded with ${status}.`;
  const isWrite = /^(create|update|patch|delete) /.test(request.request);
  return isWrite && stages.at(-1)!.outcome === 'passed'
    ? 'The request passed every check, so the API server saved the change in etcd.'
    : 'The request was allowed, and changed nothing in etcd.';
}
