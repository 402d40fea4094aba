import type { FileReader } from '../../cluster/machine/index.ts';

/** Returns `parse`'s result, and runs it again only after a file that it read has changed. */
export function cacheByFiles<T>({ files }: FileReader, parse: (reader: FileReader) => T): () => T {
  let seen: { readonly path: string; readonly text: string | undefined }[] | undefined;
  let result: T;
  const read = (path: string): string | undefined => {
    const text = files.read(path);
    seen?.push({ path, text });
    return text;
  };
  return () => {
    if (seen?.every(({ path, text }) => files.read(path) === text)) return result;
    seen = [];
    return (result = parse({ files: { read } }));
  };
}
