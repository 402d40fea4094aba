import loadPrograms from 'virtual:lab-program';
import readme from './files/readme.md?raw';
import watchNodes from './files/watch-nodes.mjs?raw';

/** Downloads what a WebContainer's folder starts with: the lab's programs and the examples. */
export async function loadFiles(): Promise<Record<string, string>> {
  return { ...(await loadPrograms()), 'README.md': readme, 'watch-nodes.mjs': watchNodes };
}
