/* Made-up files with credentials. None of them has the word that names Kubernetes' own kind. */
export const CREDENTIAL_FILES = {
  kubeconfig: 'kind: Config\nusers:\n- name: admin\n  user:\n    client-key-data: bWFkZS11cA==\n',
  'tls.key': '-----BEGIN PRIVATE KEY-----\nbm90LWEta2V5\n-----END PRIVATE KEY-----\n',
  'db.yaml': 'kind: Deployment\nenv:\n- name: DB_PASSWORD\n  value: hunter2\n',
};
