// Bundles the two programs that a WebContainer runs, the lab and the runner for the reader's code,
// from labs/host/webcontainer/. The page only copies them into the container, so the build emits
// them as one gzip file rather than as scripts:
//
//     import loadPrograms from 'virtual:lab-program';
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { build } from 'vite';
import { teamAlias } from '../team-alias.mjs';

const name = 'virtual:lab-program';

/** @param {import('vite').Plugin[]} plugins  for both bundles @returns {import('vite').Plugin} */
export function labProgram(plugins) {
  return {
    name: 'quorate:lab-program',
    resolveId: (id) => (id === name ? `\0${name}` : undefined),
    async load(id) {
      if (id !== `\0${name}`) return undefined;
      const { command, base, consumer } = this.environment.config;
      // Rendering a page never starts a WebContainer.
      if (consumer === 'server') return 'export default undefined;';
      const programs = {
        'lab.mjs': await bundleLab('webcontainer', 'webcontainer', plugins),
        'run.mjs': await bundleLab('webcontainer', 'run', plugins),
      };
      const source = JSON.stringify(programs);
      if (command === 'serve') return `export default async () => (${source});`;
      const hash = createHash('sha256').update(source).digest('hex').slice(0, 8);
      // command/offline.mjs leaves out files with this prefix. Some servers would decode a `.gz`.
      const fileName = `_astro/container-run-program.${hash}.bin`;
      this.emitFile({ type: 'asset', fileName, source: gzipSync(source) });
      return formatLoader(base.replace(/\/?$/, '/') + fileName);
    },
  };
}

/** @param {string} url @returns {string} */
function formatLoader(url) {
  return `export default async function loadPrograms() {
    const response = await fetch(${JSON.stringify(url)});
    if (response.ok) {
      return new Response(response.body.pipeThrough(new DecompressionStream('gzip'))).json();
    }
    throw new Error('The lab program could not be downloaded (HTTP ' + response.status + ').');
  }`;
}

/**
 * Bundles a program of labs/host into one module that imports only Node.js built-ins.
 * @param {'webcontainer' | 'node' | 'runner'} host @param {string} file  in that folder
 * @param {import('vite').Plugin[]} plugins
 */
export async function bundleLab(host, file = host, plugins = []) {
  const entry = fileURLToPath(new URL(`../../../labs/host/${host}/${file}.ts`, import.meta.url));
  const result = await build({
    configFile: false,
    logLevel: 'warn',
    plugins,
    resolve: { alias: teamAlias },
    ssr: { noExternal: true },
    build: {
      ssr: entry,
      write: false,
      target: 'node20',
      minify: true,
      rolldownOptions: { checks: { bundlerTimings: false }, output: { codeSplitting: false } },
    },
  });
  const chunks = [result].flat().flatMap(({ output }) => output);
  if (chunks.length !== 1)
    throw new Error(`Expected one bundle for ${entry}, got ${chunks.length}.`);
  return chunks[0].code;
}
