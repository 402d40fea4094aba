/* An incident's page names its lab `incident/ID`. The browser appends the attempt code. */

const PREFIX = 'incident/';

export function labOfIncident(incident: string): string {
  return PREFIX + incident;
}

export function incidentOfLab(lab: string | undefined): string | undefined {
  return lab?.startsWith(PREFIX) ? lab.slice(PREFIX.length) : undefined;
}
