/** The files that the reader finds on the workstation. */
export const files: Readonly<Record<string, string>> = {
  'csr.yaml': `apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata:
  name: kim
spec:
  request: REQUEST
  signerName: kubernetes.io/kube-apiserver-client
  expirationSeconds: 86400
  usages:
    - client auth
`,
  'renew-by-hand.sh': `#!/bin/bash
# Renews one certificate without kubeadm, and restarts the API server.
set -e
cd /etc/kubernetes/pki
name=apiserver-etcd-client
openssl req -new -key $name.key -subj /CN=kube-$name |
  openssl x509 -req -CA ca.crt -CAkey ca.key -days 365 -text -out $name.crt 2>/dev/null
pkill -KILL kube-apiserver
echo "Certificate renewed."
`,
};
