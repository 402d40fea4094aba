/** A private-use character stands in for backticks inside a span, where they would end it. */
const BACKTICK = '\ue000';

/** Marks the reader's text as code for `CodeText`. */
export function codeSpan(text: string): string {
  return `\`${text.replaceAll('`', BACKTICK)}\``;
}

/** Splits a message at its code spans, which are the parts with an odd index. */
export function splitCodeSpans(message: string): string[] {
  return message.split('`').map((part) => part.replaceAll(BACKTICK, '`'));
}
