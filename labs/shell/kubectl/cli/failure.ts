import type { Status } from '../../../cluster/api/index.ts';
import type { RestError } from '../../../cluster/client/rest/rest.ts';

/**
 * A command error. `text` is the raw message. `customMessage`, if set, is kubectl's user-facing
 * wording for an API or connection error.
 *
 * Source: kubectl pkg/cmd/util/helpers.go `checkErr`, `StandardErrorMessage`
 */
export class Failure {
  readonly text: string;
  readonly customMessage: string | undefined;
  /** Set if the error came from the API server. */
  readonly status: Status | undefined;
  readonly code: number;

  constructor(text: string, customMessage?: string, status?: Status, code = 1) {
    this.text = text;
    this.customMessage = customMessage;
    this.status = status;
    this.code = code;
  }

  get isNotFound(): boolean {
    return this.status?.reason === 'NotFound';
  }

  /** The text printed to stderr when this is the only error. */
  get message(): string {
    if (this.customMessage !== undefined) return this.customMessage;
    return this.text === '' || this.text.startsWith('error: ') ? this.text : `error: ${this.text}`;
  }

  /**
   * The text to print when this error is one of several. Unlike `message`, it doesn't list the
   * fields of an invalid object on separate lines.
   */
  get listed(): string {
    if (this.status?.reason === 'Invalid') return `Error from server (Invalid): ${this.text}`;
    return this.customMessage ?? this.text;
  }
}

/** Combines errors into a single failure with one line per error and no `error:` prefix. */
export function severalFailures(failures: readonly Failure[]): Failure | undefined {
  if (failures.length === 0) return undefined;
  const lines = failures.map(({ listed }) => listed).join('\n');
  return new Failure(lines, lines, failures[0]!.status);
}

/** Like `severalFailures`, but returns a single error unchanged. */
export function joinFailures(failures: readonly Failure[]): Failure | undefined {
  return failures.length === 1 ? failures[0] : severalFailures(failures);
}

/**
 * Combines errors from reading files with errors about the objects in those files. When both kinds
 * are present, several file errors are shown on one line as `[a, b]`.
 */
export function joinWithFiles(
  ofFiles: readonly Failure[],
  ofObjects: readonly Failure[],
  areFilesFirst = false,
): Failure | undefined {
  if (ofFiles.length < 2 || ofObjects.length === 0) {
    return joinFailures(areFilesFirst ? [...ofFiles, ...ofObjects] : [...ofObjects, ...ofFiles]);
  }
  const nested = new Failure(`[${[...new Set(ofFiles.map(({ text }) => text))].join(', ')}]`);
  return joinFailures(areFilesFirst ? [nested, ...ofObjects] : [...ofObjects, nested]);
}

export function connectionFailure(error: RestError, server: string): Failure {
  const { cause, message, reason } = error;
  if (cause !== 'ECONNREFUSED')
    return new Failure(message, `Unable to connect to the server: ${reason}`);
  const host = server.replace(/^https?:\/\//, '').replace(/\/.*/, '');
  const customMessage =
    `The connection to the server ${host} was refused - ` +
    'did you specify the right host or port?';
  return new Failure(message, customMessage);
}

/** @param context - a prefix for the server's message, such as `error when creating "x.yaml"` */
export function statusFailure(status: Status, context?: string): Failure {
  const serverMessage = status.message ?? '';
  const text = context === undefined ? serverMessage : `${context}: ${serverMessage}`;
  const { reason = '' } = status;
  if (reason === 'Invalid') return new Failure(text, describeInvalid(status), status);
  if (reason === 'Unauthorized') {
    const customMessage = `error: You must be logged in to the server (${text})`;
    return new Failure(text, customMessage, status);
  }
  const why = reason === '' ? '' : ` (${reason})`;
  return new Failure(text, `Error from server${why}: ${text}`, status);
}

function describeInvalid({ details, message = '' }: Status): string {
  const { causes = [], kind = '', name = '' } = details ?? {};
  const head =
    kind === '' && name === ''
      ? `The request is invalid${message !== '' && causes.length === 0 ? `: ${message}` : ''}`
      : `The ${kind} "${name}" is invalid`;
  const lines = [...new Set(causes.map((cause) => `${cause.field}: ${cause.message}`))];
  if (lines.length < 2) return [head, ...lines].join(': ');
  return [`${head}: `, ...lines.map((line) => `* ${line}`)].join('\n');
}
