import {
  DOWNLOAD_SIZE_MAX,
  EDIT_SIZE_MAX,
  PATH_LENGTH_MAX,
  SAVED_SIZE_MAX,
} from '../../../labs/host/protocol/files.ts';
import type { FileLocation, FileProblem } from '../../../labs/host/protocol/files.ts';
import { INPUTS_KEPT } from '../../../labs/host/protocol/protocol.ts';
import { codeSpan } from '../../ui/code-span.ts';
import { fileName } from './paths.ts';

export type Problem = FileProblem | 'unknown-encoding' | 'unreadable' | 'too-large-to-download';

const MIB = 1024 * 1024;

export function formatProblem(problem: Problem, { machine, path }: FileLocation): string {
  const name = codeSpan(fileName(path) || '/');
  const messages: Record<Problem, string> = {
    'powered-off': `${machine} is powered off. Power it on to use its files.`,
    'not-found': `${name} doesn’t exist on ${machine}.`,
    'invalid-path': `A path can have up to ${PATH_LENGTH_MAX} characters, all printable.`,
    'is-directory': `${name} is a directory.`,
    'not-directory': `Part of the path ${codeSpan(path)} is a file, not a directory.`,
    binary:
      `${name} is a binary file. Only text files can be edited, uploaded or downloaded.` +
      ' If it’s meant to be text, save it as UTF-8.',
    'too-large': `${name} is over the ${EDIT_SIZE_MAX / 1024} KiB limit for editing and uploading.`,
    'too-large-to-download': `${name} is over the ${DOWNLOAD_SIZE_MAX / MIB} MiB download limit.`,
    exists: `${name} already exists on ${machine}.`,
    changed: `${name} was changed or deleted on ${machine} while you were editing it.`,
    'disk-full': `No space left on ${machine} for ${name}. Free some disk space and try again.`,
    'record-full':
      `This lab’s history has no room for ${name}. It holds ${SAVED_SIZE_MAX / MIB} MiB of saved` +
      ` files and ${INPUTS_KEPT.toLocaleString('en')} inputs. Rewind or start over to make room.`,
    'no-reply': 'The lab isn’t responding. Try again when it’s running.',
    'unknown-encoding': `${name} isn’t UTF-8 or UTF-16 text. Save it as UTF-8 and try again.`,
    unreadable: `${name} couldn’t be read. If it’s a folder, upload the files inside it.`,
  };
  return messages[problem];
}
