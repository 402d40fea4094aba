import { expect, test } from 'vitest';
import { Disk, Kernel } from '../../../labs/cluster/kernel/index.ts';
import { FileSystem } from '../../../labs/cluster/machine/files.ts';

function makeFiles(): FileSystem {
  const kernel = new Kernel('files');
  const files = new FileSystem(new Disk(kernel), kernel);
  files.makeDirectory('/srv/www', true);
  for (const name of ['b', 'a', 'c']) files.write(`/srv/www/${name}`, name);
  return files;
}

test('a directory listing stays sorted as entries are added and removed', () => {
  const files = makeFiles();
  expect(files.list('/srv/www')).toEqual(['a', 'b', 'c']);
  files.remove('/srv/www/b');
  files.write('/srv/www/a', 'again');
  files.makeDirectory('/srv/www/aa');
  expect(files.list('/srv/www')).toEqual(['a', 'aa', 'c']);
  expect(files.list('/srv/www/aa')).toEqual([]);
  expect(files.list('/')).toEqual(['srv']);
});

test('a renamed directory keeps its entries, and leaves none at the old path', () => {
  const files = makeFiles();
  files.rename('/srv/www', '/srv/old');
  files.write('/srv/old/d', '');
  expect(files.list('/srv')).toEqual(['old']);
  expect(files.list('/srv/old')).toEqual(['a', 'b', 'c', 'd']);
  expect(files.list('/srv/www')).toBeUndefined();
  files.removeAll('/srv/old');
  files.makeDirectory('/srv/old');
  expect(files.list('/srv/old')).toEqual([]);
});
