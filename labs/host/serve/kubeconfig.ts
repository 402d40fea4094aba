import type { KeyPair } from './certificates.ts';

/** A user who authenticates with a client certificate. */
export interface KubeconfigUser extends KeyPair {
  readonly name: string;
}

/** An API endpoint on localhost. */
export interface KubeconfigServer {
  readonly name: string;
  readonly url: string;
}

/**
 * Builds a kubeconfig. Every user gets a context for the first endpoint, which is the cluster's
 * main one. The first user also gets a context for each individual API server.
 */
export function formatKubeconfig(
  authority: string,
  places: readonly KubeconfigServer[],
  people: readonly KubeconfigUser[],
): string {
  const [main, ...servers] = places.map((place, at) => ({
    ...place,
    name: at === 0 ? 'kubernetes' : place.name,
  }));
  const [first] = people;
  const contexts = [
    ...people.map(({ name }) => ({ user: name, cluster: main!.name })),
    ...servers.map(({ name }) => ({ user: first!.name, cluster: name })),
  ].map((context) => ({ name: `${context.user}@${context.cluster}`, context }));
  const file = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [main!, ...servers].map(({ name, url: server }) => ({
      name,
      cluster: { server, 'certificate-authority-data': encode(authority) },
    })),
    users: people.map(({ certificate, key, name }) => ({
      name,
      user: { 'client-certificate-data': encode(certificate), 'client-key-data': encode(key) },
    })),
    contexts,
    'current-context': contexts[0]!.name,
  };
  // JSON is valid YAML, so kubectl accepts it.
  return `${JSON.stringify(file, undefined, 2)}\n`;
}

function encode(text: string): string {
  return Buffer.from(text).toString('base64');
}
