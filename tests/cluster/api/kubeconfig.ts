/**
 * Builds a kubeconfig that reads the CA and the user's client certificate from `pki/` beside it.
 *
 * @param credentials YAML fields to use instead of the client certificate, such as a token.
 */
export function kubeconfig(user: string, server: string, credentials?: string): string {
  const own = `client-certificate: pki/${user}.crt, client-key: pki/${user}.key`;
  return `apiVersion: v1
kind: Config
clusters:
- cluster: {certificate-authority: pki/ca.crt, server: '${server}'}
  name: kubernetes
contexts:
- context: {cluster: kubernetes, user: ${user}}
  name: ${user}@kubernetes
current-context: ${user}@kubernetes
users:
- name: ${user}
  user: {${credentials ?? own}}
`;
}
