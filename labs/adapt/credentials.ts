/*
 * Keeps a command's credentials out of what the adapter adds. The page doesn't show frontmatter, so
 * a copy there would still be shared after the author had removed the original.
 */

/** What comes just before a credential. A false match only shortens a quotation. */
const BEFORE_CREDENTIAL = new RegExp(
  [
    String.raw`(?:pass|pwd|secret|token|key|credential|auth)[\w-]{0,40}["']?[=:]`,
    String.raw`--[\w-]{0,40}(?:password|passwd|pass|secret|token|-key)(?= )`,
    String.raw`--from-literal\b`,
    String.raw` (?:-u|--user)(?=[ =]?["']?[^\s:]{1,80}:)`,
    String.raw`://(?=[^\s/@]{1,200}@)`,
    String.raw`(?:\b(?:mysql\w*|mariadb\S*|sshpass|login)\b.{0,200}? -p|\bredis-cli\b.{0,200}? -a)`,
  ].join('|'),
  'i',
);

/** Returns the start of a command, up to the first thing that may be a credential. */
export function cutAtCredential(command: string): string {
  const found = BEFORE_CREDENTIAL.exec(command);
  return found ? command.slice(0, found.index + found[0].length) : command;
}
