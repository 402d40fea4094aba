// @ts-check

/**
 * Fails if the pattern is absent, so that a change to the site's markup can't go unnoticed.
 * @param {string} text @param {RegExp} pattern @param {(found: string) => string} format
 * @returns {string}
 */
export function replace(text, pattern, format) {
  if (text.search(pattern) === -1) throw new Error(`The packed site has nothing like ${pattern}.`);
  return text.replace(pattern, format);
}
