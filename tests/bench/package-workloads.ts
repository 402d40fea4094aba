/* The package's commands, each with a small and a large input if it takes one. */
import type { Workload } from './figure.ts';

/** Their files are written by measures/package.ts. */
export const packageCommands = {
  help: '--help',
  new: 'new new.md',
  'lab-list': 'lab list',
  'lab-small': 'lab quorum',
  'lab-large': 'lab playground/stacked-5-9',
  'adapt-small': 'adapt small.md small-adapted.md',
  'adapt-large': 'adapt large.md large-adapted.md',
  'test-small': 'test small.md',
  'test-large': 'test large.md',
  'link-small': 'link small.md',
  'link-large': 'link large.md',
  'drill-small': 'drill small.yaml --cluster stacked-1-2',
  'drill-large': 'drill large.yaml',
  'export-small': 'export small-site',
  'export-large': 'export large-site --base /learn/ --site https://learn.example --labs labs',
};

export const packageWorkload: Workload = {
  id: 'package',
  figures: Object.entries(packageCommands).map(([id, line]) => ({
    id: `package-${id}`,
    name: `\`quorate ${line}\`: CPU time`,
    unit: 'ms',
    reading: id,
  })),
  async measure(checkout) {
    const { pack, timeCommands } = await import('./measures/package.ts');
    pack(checkout);
    return timeCommands(checkout, packageCommands);
  },
};
