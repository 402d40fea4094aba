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

/** Whether inline code fits on any line, so that it and its punctuation need never be wrapped. */
export function isShortCode(code: string): boolean {
  return code.length <= SHORT_CODE_CHARACTERS;
}
