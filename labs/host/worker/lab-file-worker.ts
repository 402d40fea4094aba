/** Reads Markdown files for a page. A file that is slow to parse then can't freeze the page. */
import { readDocument } from '../markdown/read-document.ts';
import type { ReadReply, ReadRequest } from '../protocol/lab-file.ts';

/** The project compiles with DOM types, not worker types. */
const scope = globalThis as unknown as {
  postMessage(reply: ReadReply): void;
  onmessage: (event: { readonly data: ReadRequest }) => void;
};

scope.onmessage = ({ data }) => scope.postMessage(readDocument(data));
