import type { MarkdownLab } from './markdown-lab.ts';

/** False for a page of text, such as a path, which has nothing to run and needs no cluster. */
export function isLabFile(file: MarkdownLab): boolean {
  const { closingBlocks, files, hasLabSettings, manualSteps, steps } = file;
  const parts = [steps, closingBlocks, manualSteps, Object.keys(files)];
  return hasLabSettings || parts.some(({ length }) => length > 0);
}
