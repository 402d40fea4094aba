/* The Kubernetes client that the reader's programs import. `write-operator` uses it too. */
import { fileReader } from '../kit/loading/file-reader.ts';

export const readClient = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**/kube.ts', { query: '?raw', eager: true }),
);
