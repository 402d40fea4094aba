/*
 * File names are kebab-case, one noun or verb, and components are PascalCase. Catch-all names such
 * as `utils` are rejected, because they don't say what is inside.
 */
import type { Rule } from './source.ts';

const kebab = /^[a-z0-9]+(-[a-z0-9]+)*$/;
const pascal = /^([A-Z][a-z0-9]*)+$/;
const empty = /^(utils?|helpers?|managers?|common|misc|shared|lib)$/;
/** Files that are copied to a lab's hosts keep their usual Unix names. */
const onMachines = /^labs\/lessons\/[^/]+\/files\//;

export const checkNames: Rule = ({ path }) => {
  if (!/^(labs|src|tests|scripts|content)\//.test(path) || onMachines.test(path)) return [];
  const parts = path.split('/');
  const file = parts.pop() ?? '';
  if (file === 'README.md') return [];
  const say = (message: string): string[] => [`${path}:1: ${message}`];

  const [stem = '', ...suffixes] = file.replace('[...', '[').split('.');
  const names = [...parts, stem].map((part) => part.replace(/^\[|\]$|^_/g, ''));
  const hollow = names.find((name) => empty.test(name));
  if (hollow !== undefined) return say(`“${hollow}” could hold anything: name the noun inside`);

  if (/\.(astro|tsx)$/.test(file) && !path.startsWith('src/pages/')) {
    return pascal.test(stem) ? [] : say('a component is named in PascalCase');
  }
  const wrong = [...names, ...suffixes].find((name) => !kebab.test(name));
  return wrong === undefined ? [] : say(`“${wrong}” is not kebab-case`);
};
