// Makes what the package has beside its command, in packed/: the site, for an address that
// `quorate` puts in, and the labs as one program for terminals.
//
// It runs before `npm pack`, and in an install from a git URL: see build-from-git.mjs.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { packedBase, packedSite } from '../../command/address.mjs';
import { listFiles, packed } from '../../command/site.mjs';
import { checkNodeVersion } from '../install/node-version.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));

// The Node that a lockfile brings is no older than the build needs; the reader's own may be.
const brought = `${root}node_modules/node-linux-${process.arch}/bin/node`;
const isOld = Number(process.versions.node.split('.')[0]) < 24;
const nodeProblem = checkNodeVersion(process.versions.node);
if (isOld && existsSync(brought)) {
  process.exitCode = spawnSync(brought, process.argv.slice(1), { stdio: 'inherit' }).status ?? 1;
} else if (nodeProblem) {
  // An install from a git URL doesn't go through scripts/run.mjs.
  console.error(`Quorate: ${nodeProblem}`);
  process.exitCode = 1;
} else {
  // Remove a failed build's output, because `quorate serve` can't tell that it's incomplete.
  process.on('exit', (code) => {
    if (code !== 0) rmSync(packed, { recursive: true, force: true });
  });
  await pack();
}

async function pack() {
  rmSync(packed, { recursive: true, force: true });
  const env = {
    ...process.env,
    QUORATE_PACKED: '1',
    QUORATE_BASE: packedBase,
    QUORATE_SITE: packedSite,
  };
  const build = [
    ...process.execArgv,
    'scripts/build/astro.mjs',
    'build',
    '--outDir',
    `${packed}site`,
  ];
  // Scripts read the tarball's name from the standard output of `npm pack`.
  const stdio = ['ignore', 2, 2];
  const { status } = spawnSync(process.execPath, build, { cwd: root, env, stdio });
  // The build has already printed its error.
  if (status !== 0) process.exit(status ?? 1);
  // `quorate` makes these anew, for the address that it is given.
  for (const file of ['nginx.conf', 'offline.json']) rmSync(`${packed}site/${file}`);
  checkPlaces(`${packed}site/`);

  // These need packages of the build.
  const { bundleLab } = await import('../build/plugins/lab-program.mjs');
  const { BundledPackages } = await import('../build/licenses/bundled-packages.ts');
  const { formatNotices, NOTICES_FILE } = await import('../build/licenses/notices.ts');
  const bundled = new BundledPackages();
  const plugins = [bundled.plugin()];
  writeFileSync(`${packed}lab.mjs`, await bundleLab('node', 'node', plugins));
  writeFileSync(`${packed}run.mjs`, await bundleLab('runner', 'runner', plugins));
  writeFileSync(`${packed}reader.mjs`, await bundleLab('node', 'reader', plugins));
  writeFileSync(packed + NOTICES_FILE, formatNotices(bundled));
  const { readOwnSettings } = await import('../build/own-settings.mjs');
  writeFileSync(`${packed}settings.json`, JSON.stringify(readOwnSettings()));
}

/** The site's base can be put in only where it stands whole: `%2F…` or half of it would stay. */
function checkPlaces(folder) {
  const [, name] = packedBase.split('/');
  const broken = listFiles(folder).filter((path) => {
    const text = readFileSync(folder + path, 'latin1');
    return text.replaceAll(packedBase, '').includes(name);
  });
  if (broken.length > 0)
    throw new Error(`The base path placeholder is split or encoded in ${broken.join(', ')}.`);
}
