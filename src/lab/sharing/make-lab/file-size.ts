/** The limit in labs/markdown/text.ts, which a page can't import. */
export const FILE_BYTES_MAX = 100_000;
