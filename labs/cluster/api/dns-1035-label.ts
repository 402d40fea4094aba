import { atMost } from './name-rule.ts';

const NOT_A_LABEL =
  "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an " +
  "alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', " +
  "regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')";

/**
 * The rule for API version names. It's apart from the other name rules because only modules that
 * load on demand use it.
 *
 * Source: apimachinery util/validation `IsDNS1035Label`
 */
export function isDns1035Label(text: string): string[] {
  return [...atMost(text, 63), ...(/^[a-z]([-a-z\d]*[a-z\d])?$/.test(text) ? [] : [NOT_A_LABEL])];
}
