import incident from '../../command/templates/incident.md?raw';
import lab from '../../command/templates/lab.md?raw';
import path from '../../command/templates/path.md?raw';
import runbook from './runbook.md?raw';

export const templates = [
  { label: 'Lab', about: 'Steps with checks, hints and solutions.', text: lab },
  {
    label: 'Incident',
    about: 'An outage to diagnose, with a ticket and a debrief.',
    text: incident,
  },
  { label: 'Path', about: 'A list of links for a new colleague, with their progress.', text: path },
  { label: 'Runbook', about: 'Plain Markdown with shell blocks.', text: runbook },
  { label: 'Blank', about: 'Paste your own Markdown.', text: '' },
] as const;
