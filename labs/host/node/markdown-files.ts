/* Opens a Markdown lab for the command line. */
import { parse } from 'node:path';
import { readLabFile, type MarkdownLab } from '../../markdown/index.ts';
import { compileLab } from '../markdown/index.ts';
import type { Lab } from '../session.ts';
import { fromCaller } from './caller-path.ts';
import { formatError, readLabBytes } from './read-markdown.ts';

/** Returns an error message if the file has a mistake. */
export function loadMarkdownLab(path: string): Lab | string {
  try {
    const lab = compileLab(readFile(path));
    return {
      ...lab,
      *startMarkdown(...args) {
        try {
          return yield* lab.startMarkdown!(...args);
        } catch (error) {
          throw new Error(formatError(path, error), { cause: error });
        }
      },
    };
  } catch (error) {
    return formatError(path, error);
  }
}

function readFile(path: string): MarkdownLab {
  return readLabFile(readLabBytes(fromCaller(path)), parse(path).name);
}
