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

/** The most that fits on one line of a list on a phone. */
const SHORT_CODE_CHARACTERS = 28;

/** Whether inline code is short enough to fit on one line, and so can be kept from wrapping. */
export function isShortCode(code: string): boolean {
  return code.length <= SHORT_CODE_CHARACTERS;
}
