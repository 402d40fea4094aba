import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { filesOf } from '../../scripts/new.mjs';

test('CONTRIBUTING shows the lab that `npm run new` writes', () => {
  const guide = readFileSync('CONTRIBUTING.md', 'utf8');
  const files = filesOf('lab', 'silent-worker');
  for (const name of ['steps', 'lesson']) {
    expect(guide).toContain(`\`\`\`ts\n${files.get(`labs/silent-worker/${name}.ts`)}\`\`\``);
  }
});
