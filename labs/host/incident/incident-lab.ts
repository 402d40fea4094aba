import type { Addition, Cause, NamedIncident, Scenario } from '../../incidents/incident.ts';
import { topologyOf } from '../../incidents/shop.ts';
import { LATEST_GENERATION } from '../../topology/generations.ts';
import { shiftVersions } from '../../topology/shift-versions.ts';
import type { TopologySpec } from '../../topology/spec.ts';
import {
  causeNumberOf,
  hostIndexOf,
  incidentLabId,
  isAttemptCode,
  NO_HINTS,
} from '../protocol/attempt.ts';
import type { Lab } from '../session.ts';
import { IncidentRun } from './incident-run.ts';

/** The lab for one attempt. Throws for a code that isn't valid for this incident. */
export function incidentLab(incident: NamedIncident, attempt: string): Lab {
  const isHelpOff = attempt.endsWith(NO_HINTS);
  const code = isHelpOff ? attempt.slice(0, -NO_HINTS.length) : attempt;
  return labOf({ ...scenarioOf(incident, code), isHelpOff }, attempt);
}

function labOf(scenario: Scenario, attempt: string): Lab {
  const { cause, incident } = scenario;
  const { clusterGeneration: generation = LATEST_GENERATION } = incident;
  const topology = { ...topologyOf(incident), generation };
  return {
    words: {
      id: incidentLabId(incident.id, attempt),
      title: incident.title,
      summary: incident.ticket,
      minutes: 0,
      profile: topology.profile,
      firstTerminal: 'workstation',
      steps: [],
    },
    // The attempt varies only the cause and the host, so tests can cover every combination.
    seed: incident.id,
    topology,
    checks: {},
    starts: {},
    incident,
    spare: () => labOf({ ...scenario, cause: { ...cause, inject: [] } }, attempt),
    startIncident: (cluster, between) =>
      IncidentRun.start(cluster, shiftScenario(scenario, cluster.topology), between),
  };
}

export function scenarioOf(incident: NamedIncident, attempt: string): Scenario {
  if (!isAttemptCode(attempt, incident.causes.length)) {
    throw new Error(`'${attempt}' isn't an attempt code of the incident '${incident.id}'.`);
  }
  const causeNumber = causeNumberOf(attempt);
  const cause = incident.causes[causeNumber - 1]!;
  const host = cause.hosts?.[hostIndexOf(attempt, cause.hosts.length)];
  const scenario = { incident, attempt, causeNumber, cause: host ? withHost(cause, host) : cause };
  // A code predates an addition if it was already valid with fewer causes.
  return (incident.additions ?? [])
    .filter(({ fromCauseCount }) => !isAttemptCode(attempt, fromCauseCount - 1))
    .reduce<Scenario>(withAddition, scenario);
}

function withAddition(scenario: Scenario, addition: Addition): Scenario {
  const { cause, incident } = scenario;
  const { expectations = [], inject = [], setup = [] } = addition;
  return {
    ...scenario,
    incident: {
      ...incident,
      setup: [...(incident.setup ?? []), ...setup],
      expectations: [...(incident.expectations ?? []), ...expectations],
    },
    cause: { ...cause, inject: [...cause.inject, ...inject] },
  };
}

/** A saved attempt may be on another generation than the one that the incident was written for. */
function shiftScenario(scenario: Scenario, topology: TopologySpec): Scenario {
  const { writtenFor } = scenario.incident;
  return writtenFor === undefined ? scenario : shiftVersions(scenario, writtenFor, topology);
}

function withHost(cause: Cause, host: string): Cause {
  return JSON.parse(JSON.stringify(cause).replaceAll('{host}', host)) as Cause;
}
