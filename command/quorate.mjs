#!/usr/bin/env node
// The package's CLI. It runs on Node 20 or later and has no dependencies.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { isIP } from 'node:net';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { explainBase, explainSite, parseBase, parseOrigin } from './address.mjs';
import { exportSite } from './export.mjs';
import { readLabFolder } from './lab-folder.mjs';
import { publishLabs } from './lab-pages.mjs';
import { localSite, makeLink, parseSiteUrl } from './link.mjs';
import { createLabFile } from './new.mjs';
import { loadReader } from './reader.mjs';
import { serveSite } from './serve.mjs';
import { readSettings } from './settings.mjs';
import { listSitePages, openSite, packed } from './site.mjs';

const usage = `Usage: quorate [serve]          Serve the course
       quorate export DIR       Write the static site to a new or empty directory
       quorate new FILE.md      Write a working Markdown lab to start from
       quorate new incident FILE.md
                                The same, for an outage that readers diagnose
       quorate new path FILE.md
                                The same, for a list of links that onboards a colleague
       quorate adapt FILE.md NEW.md
                                Copy a runbook, with the settings that make it run as a lab
       quorate test PATH...     Test Markdown labs, or folders of them, on a simulated cluster
       quorate link FILE.md     Print a link that carries a Markdown lab or path
       quorate lab FILE.md      Open a Markdown lab in this terminal
       quorate lab NAME         Open one of the course's labs in this terminal
       quorate lab incident     Get paged for a random incident
       quorate lab list         List the labs and incidents
       quorate run FILE.ts      Run your program against a lab started with --serve
       quorate drill [MANIFESTS...]
                                Report which failures a cluster and its workloads survive;
                                \`quorate drill --help\` lists its options

Options for serve:
  --host ADDRESS    IP address to listen on (default: 127.0.0.1; 0.0.0.0 for all interfaces)
  --port N          Port to listen on (default: 4321, or the next free port)

Options for export:
  --base PATH       Base path of the site, such as /learn/k8s/ (default: /)
  --site URL        Origin for canonical links and the sitemap, such as https://learn.example

Options for serve and export:
  --settings FILE   JSON file with your site name, logo, colours and links
  --labs DIR        Add each Markdown file in DIR to the site, at /labs/NAME/

Options for test:
  --output FORMAT   text (the default), junit or json

Options for link:
  --site URL        Where the course is hosted, with any base path (default: ${localSite})
  --include-credentials
                    Make the link even if the file seems to have credentials

  -h, --help        Show this help
  -v, --version     Show the version

The manual is in ${fileURLToPath(new URL('../docs/', import.meta.url))}
Start with markdown-labs.md to write a lab, or hosting.md for the settings.
`;

const options = {
  host: { type: 'string' },
  port: { type: 'string' },
  base: { type: 'string' },
  site: { type: 'string' },
  settings: { type: 'string' },
  labs: { type: 'string' },
  'include-credentials': { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean', short: 'v' },
};
/** The options that each command accepts. */
const commands = new Map([
  ['serve', ['host', 'port', 'settings', 'labs']],
  ['export', ['base', 'site', 'settings', 'labs']],
  ['link', ['site', 'include-credentials']],
]);

const advice = 'Run `quorate --help` for usage.';

class UsageError extends Error {}

try {
  await run(process.argv.slice(2));
} catch (error) {
  console.error(error instanceof UsageError ? `${error.message}\n${advice}` : error.message);
  process.exitCode = error instanceof UsageError ? 2 : 1;
}

async function run(args) {
  // These parse their own arguments.
  if (args[0] === 'test') {
    const folders = args.slice(1).filter((arg) => existsSync(arg) && statSync(arg).isDirectory());
    // The test prints the report, but only this program knows the site's pages.
    process.env['QUORATE_REFUSED_FOLDERS'] = JSON.stringify(await listRefusals(folders));
    return runPacked('lab', ['--test', ...args.slice(1)], 'test:lab -- FILE.md');
  }
  if (args[0] === 'drill') return runPacked('lab', ['--drill', ...args.slice(1)], 'drill');
  if (args[0] === 'adapt') {
    return runPacked('lab', ['--adapt', ...args.slice(1)], '-s adapt -- FILE.md');
  }
  if (args[0] === 'new') return createLabFile(args.slice(1));
  if (args[0] === 'lab' || args[0] === 'run') return runPacked(args[0], args.slice(1));
  const { values, positionals } = parse(args);
  if (values.help) return console.log(usage.trimEnd());
  if (values.version) return console.log(readVersion());

  const [command = 'serve', ...rest] = positionals;
  if (command === 'help') return console.log(usage.trimEnd());
  const known = commands.get(command);
  if (known === undefined) throw new UsageError(`Unknown command '${command}'.`);
  const foreign = Object.keys(values).find((name) => !known.includes(name));
  if (foreign !== undefined)
    throw new UsageError(`quorate ${command} doesn't accept --${foreign}.`);
  if (command === 'link') return printLink(rest, values);
  return command === 'serve' ? serve(rest, values) : writeSite(rest, values);
}

/**
 * What `--labs` would refuse, such as a path's wrong link, which no lab's test can show.
 * @param {string[]} folders @returns {Promise<{path: string, message: string}[]>}
 */
async function listRefusals(folders) {
  if (folders.length === 0) return [];
  const reader = await loadReader();
  const ignore = () => undefined;
  return folders.flatMap((path) => {
    try {
      const folder = readLabFolder(path, reader, ignore);
      const hasPath = folder.labs.some(
        ({ document }) => reader.listPathEntries(document).length > 0,
      );
      if (hasPath) publishLabs(folder, { base: '/', pages: listSitePages() }, reader, ignore);
      return [];
    } catch (error) {
      return [{ path, message: /** @type {Error} */ (error).message }];
    }
  });
}

function parse(args) {
  try {
    return parseArgs({ args, options, allowPositionals: true });
  } catch (error) {
    throw new UsageError(`${error.message.split(/\. |\.?\n/)[0]}.`, { cause: error });
  }
}

/** @param {string} command @param {string[]} args @param {string} [cloneScript] */
async function runPacked(command, args, cloneScript) {
  const program = `${packed}${command}.mjs`;
  const script = cloneScript ?? (command === 'lab' ? 'lab -- NAME' : 'program -- FILE.ts');
  if (!existsSync(program))
    throw new Error(`No packed labs found. In a clone, use \`npm run ${script}\`.`);
  process.argv.splice(1, Infinity, program, ...args);
  await import(pathToFileURL(program).href);
}

async function serve([extra], { host, port, settings, labs }) {
  if (extra !== undefined) throw new UsageError(`Unexpected argument '${extra}'.`);
  if (port !== undefined && !(/^\d+$/.test(port) && Number(port) < 65_536)) {
    throw new UsageError(`Invalid --port "${port}". Use a number from 0 to 65535.`);
  }
  // Node would treat an empty host as every interface.
  if (host !== undefined && host !== 'localhost' && isIP(host) === 0) {
    throw new UsageError(`Invalid --host "${host}". Use localhost or an IP address, with no port.`);
  }
  const { files, pages } = await assembleSite(settings, labs, { base: '/' });
  const { address } = await serveSite(files, port === undefined ? undefined : Number(port), host);
  const scope = host === '0.0.0.0' || host === '::' ? ' and on all network interfaces' : '';
  const lines = [
    `Serving Quorate at ${address}${scope}`,
    ...pages.map(({ href, kind }) => `  ${new URL(href, address)} (${kind})`),
    ...(labs === undefined ? [] : ['Restart this command after you edit a lab.']),
    'Press Ctrl+C to stop.',
  ];
  console.log(lines.join('\n'));
}

async function writeSite([folder, extra], { base = '/', site, settings, labs }) {
  if (folder === undefined) throw new UsageError('Missing directory: quorate export DIR');
  if (extra !== undefined) throw new UsageError(`Unexpected argument '${extra}'.`);
  const place = { base: parseBase(base), site: site && parseOrigin(site) };
  const flags = { base: '--base', site: '--site' };
  if (place.base === undefined) throw new UsageError(explainBase(base, flags));
  if (site !== undefined && !place.site) throw new UsageError(explainSite(site, flags));
  const { files, pages } = await assembleSite(settings, labs, place);
  exportSite(files, folder);
  const address = `${place.site ?? ''}${place.base}`;
  console.log(`Exported ${files.size} files to ${folder}. Serve that directory at ${address}`);
  for (const { href, kind } of pages) console.log(`  ${place.site ?? ''}${href} (${kind})`);
}

/**
 * @param {string[]} positionals @param {{site?: string, 'include-credentials'?: boolean}} values
 * @returns {Promise<void>}
 */
async function printLink([file, extra], { site, 'include-credentials': includesCredentials }) {
  if (file === undefined) throw new UsageError('Missing file: quorate link FILE.md');
  if (extra !== undefined) throw new UsageError(`Unexpected argument '${extra}'.`);
  const url = parseSiteUrl(site ?? localSite);
  if (url === undefined) {
    throw new UsageError(
      `Invalid --site ${JSON.stringify(site)}. Use the URL of the course's home page,` +
        ' such as https://learn.example/k8s/.',
    );
  }
  const reader = await loadReader();
  console.log(await makeLink(file, url, reader, listSitePages(), { includesCredentials }));
  if (site !== undefined) return;
  // On stderr, so that a pipe gets only the link.
  console.error('This link opens while `quorate serve` runs here. To share it, add --site URL.');
}

/**
 * @param {string | undefined} settingsFile @param {string | undefined} labsFolder
 * @param {import('./own-parts.mjs').Place} place
 */
async function assembleSite(settingsFile, labsFolder, place) {
  const settings = await readOwn(settingsFile, labsFolder !== undefined);
  if (labsFolder === undefined) return { files: openSite(settings, place), pages: [] };
  const reader = await loadReader();
  const folder = readLabFolder(labsFolder, reader, console.warn);
  const labs = publishLabs(folder, { ...place, pages: listSitePages() }, reader, console.warn);
  return { files: openSite(settings, place, undefined, labs), pages: labs.pages };
}

/**
 * The settings in `file`, or else those that the package was built with.
 * @param {string | undefined} file @param {boolean} hasLabs
 * @returns {Promise<import('./settings.mjs').Settings>}
 */
async function readOwn(file, hasLabs) {
  const saved = `${packed}settings.json`;
  const packaged = existsSync(saved) ? JSON.parse(readFileSync(saved, 'utf8')) : {};
  if (file === undefined) return packaged;
  const settings = readSettings(file, (await loadReader()).legacyHookDecode);
  const hasNoTeamPages = existsSync(`${packed}site`) && !existsSync(`${packed}site/team`);
  if (settings.chapters !== undefined && hasNoTeamPages && !hasLabs) {
    throw new Error(
      `${file}: chapters is the heading of your own pages, but this package has none. Remove` +
        ' the setting, add --labs DIR, or add pages to team/pages/ in a clone and run' +
        ' `npm pack` there.',
    );
  }
  // The heading belongs to the packaged pages, so it stays unless the file replaces it.
  return { chapters: packaged.chapters, ...settings };
}

function readVersion() {
  return JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')).version;
}
