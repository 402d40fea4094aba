import type { MarkdownLab } from '../../../labs/host/protocol/lab-file.ts';

/** The page's Markdown labs, by id. A worker can find any other lab from its id alone. */
export const pageFiles = new Map<string, MarkdownLab>();
