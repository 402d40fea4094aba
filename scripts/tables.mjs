// `npm run tables -- API APIMACHINERY` regenerates every table that describes the served kinds.
// The arguments are checkouts of kubernetes/api and kubernetes/apimachinery at v0.36.
import { writeFileSync } from 'node:fs';
import { crdKind, kinds } from '../labs/cluster/api/kinds/index.ts';
import { makeTables } from './tables/make-tables.mjs';

const [api, apimachinery] = process.argv.slice(2);
if (api === undefined || apimachinery === undefined) {
  console.error('Usage: npm run tables -- API APIMACHINERY');
  console.error('Pass checkouts of github.com/kubernetes/api and kubernetes/apimachinery.');
  process.exit(2);
}

// Its Go type is in another repository, so the API server has a handwritten schema for it.
const typed = kinds.filter((kind) => kind !== crdKind);

try {
  for (const [path, text] of Object.entries(makeTables(typed, api, apimachinery))) {
    writeFileSync(new URL(`../${path}`, import.meta.url), text);
    console.log(`Wrote ${path}`);
  }
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
