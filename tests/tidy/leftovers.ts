/*
 * Text that doesn't belong in the project: notes about unfinished work, disabled tests, and
 * absolute paths from a developer's machine.
 */
import type { Rule } from './source.ts';

/** The rules and their tests are exempt, because they have to contain the banned text. */
const own = /^tests\/tidy\//;
/** These files describe the lab's hosts, which have their own /tmp and /root. */
const aboutLabHosts = new RegExp(
  '^(labs|content|src/(curriculum|tested)|' +
    'tests/(transcripts|fidelity|lessons|content|host/records|browser|simulation|real|' +
    'cluster/images|observers/why|site/lab/sharing))/',
);

export const checkUnfinished: Rule = (source) =>
  scan(source, /\b(TODO|FIXME)\b/, 'finish the work, or move the note to an issue');

export const checkDisabledTests: Rule = (source) =>
  scan(
    source,
    /\b(bench|describe|it|suite|test)(\.\w+)*\.(fixme|only|runIf|skip|skipIf|todo)\b/,
    'tests may not be skipped or focused; fix it or delete it',
  );

export const checkAbsolutePaths: Rule = (source) => {
  const everywhere = /(?<![\w.~-])\/(work|Users)\/|\b[A-Z]:\\Users\\/;
  const includingUnixFolders = /(?<![\w.~-])\/(work|Users|home|root|tmp)\/|\b[A-Z]:\\Users\\/;
  const places = aboutLabHosts.test(source.path) ? everywhere : includingUnixFolders;
  return scan(source, places, 'absolute path; make it relative to the project root');
};

/** With `:has()`, each character in a terminal makes the browser restyle the whole page. */
export const checkStyles: Rule = (source) =>
  /\.(css|astro)$/.test(source.path)
    ? scan(source, /:has\(.*\{$/, ':has() is slow; use a class or an attribute')
    : [];

/** The lockfile must not pin a registry URL, so that users can install from their own. */
export function checkLockfile(text: string): string[] {
  const lock = JSON.parse(text) as {
    packages: Record<string, { resolved?: string; link?: boolean }>;
  };
  const named = Object.entries(lock.packages).filter(
    ([, { resolved, link }]) => resolved !== undefined && link !== true,
  );
  return named.map(([path]) => `package-lock.json: ${path} has a registry URL`);
}

function scan({ path, text }: { path: string; text: string }, banned: RegExp, why: string) {
  if (own.test(path)) return [];
  return text.split('\n').flatMap((line, index) => {
    const found = banned.exec(line);
    return found === null ? [] : [`${path}:${index + 1}: ${found[0]}: ${why}`];
  });
}
