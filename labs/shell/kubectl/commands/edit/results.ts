import type { Failure } from '../../cli/failure.ts';

/** An error shown in the header when the editor is reopened. */
interface Reason {
  readonly head: string;
  readonly others: readonly string[];
}

const HEADER =
  "# Please edit the object below. Lines beginning with a '#' will be ignored,\n" +
  '# and an empty file will abort the edit. If an error occurs while saving this file will be\n' +
  '# reopened with the relevant failures.\n#\n';

/** The comment block at the top of the edited file. Source: editoptions.go `editHeader` */
export function headerOf(reasons: readonly Reason[]): string {
  const lines = reasons.map(({ head, others }) => {
    const rest = others.map((other) => `# * ${hash(other)}\n`).join('');
    return `# ${hash(head)}${others.length > 0 ? ':' : ''}\n${rest}#\n`;
  });
  return HEADER + lines.join('');
}

function hash(text: string): string {
  return text.replace(/\n(?=[^#])/g, '\n# ');
}

/** Removes the leading comment block, including errors from the previous attempt. */
export function stripHeader(text: string): string {
  return text.replace(/^(#.*\n)+/, '');
}

export function stripComments(text: string): string {
  return text.replace(/^\s*#.*\n?/gm, '');
}

/** Also ignores leading and trailing whitespace. */
export function isSameIgnoringComments(one: string, other: string): boolean {
  return stripComments(one).trim() === stripComments(other).trim();
}

/** The outcome of one attempt to save an edit. */
export class EditResults {
  readonly path: string | undefined;
  readonly reasons: Reason[] = [];
  #isRetryable = false;
  #isMissing = false;

  constructor(path?: string) {
    this.path = path;
  }

  addSyntaxError(why: string): void {
    this.reasons.push({ head: `The edited file had a syntax error: ${why}`, others: [] });
  }

  /**
   * Records an API error and returns the message to print.
   *
   * @param of - the object's description, such as `pods "web"`
   */
  addFailure(failed: Failure, of: string): string {
    const { status, text } = failed;
    if (status?.reason === 'Invalid') {
      const causes = status.details?.causes ?? [];
      const others = causes.map(({ field, message }) => `${field}: ${message}`);
      this.reasons.push({ head: `${of} was not valid`, others });
      return `error: ${of} is invalid`;
    }
    if (failed.isNotFound) {
      this.#isMissing = true;
      return `error: ${of} could not be found on the server`;
    }
    this.#isRetryable = true;
    return `error: ${of} could not be patched: ${text}`;
  }

  /** A hint for errors that reopening the editor wouldn't fix. */
  get advice(): string | undefined {
    if (this.#isRetryable) {
      return `You can run \`kubectl replace -f ${this.path}\` to try this update again.\n`;
    }
    if (!this.#isMissing) return undefined;
    return `The edits you made on deleted resources have been saved to "${this.path}"\n`;
  }
}
