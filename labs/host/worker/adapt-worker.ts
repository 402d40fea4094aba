/** Adapts runbooks for /create/. It's a worker of its own, so that readers don't download it. */
import { adaptRunbook } from '../../adapt/index.ts';
import { LabFileError } from '../../markdown/markdown-lab.ts';
import type { AdaptReply, AdaptRequest } from '../protocol/adapt.ts';

/** The project compiles with DOM types, not worker types. */
const scope = globalThis as unknown as {
  postMessage(reply: AdaptReply): void;
  onmessage: (event: { readonly data: AdaptRequest }) => void;
};

scope.onmessage = ({ data }) => {
  try {
    scope.postMessage(adaptRunbook(data.text, data.choices));
  } catch (error) {
    const line = error instanceof LabFileError ? error.line : 1;
    scope.postMessage({ mistake: { line, message: (error as Error).message } });
  }
};
