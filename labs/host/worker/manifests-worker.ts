/** Reads manifests for the designer, so that megabytes of YAML can't freeze the page. */
import { readManifests } from '../../drill/manifests/index.ts';
import type { ManifestsReply, ManifestsRequest } from '../protocol/drill.ts';

/** The project compiles with DOM types, not worker types. */
const scope = globalThis as unknown as {
  postMessage(reply: ManifestsReply): void;
  onmessage: (event: { readonly data: ManifestsRequest }) => void;
};

scope.onmessage = ({ data }) => {
  try {
    scope.postMessage(readManifests(data));
  } catch (error) {
    // The page waits for a reply, whatever went wrong.
    scope.postMessage({ error: `The manifests couldn’t be read: ${String(error)}` });
  }
};
