#!/bin/bash
# Renews one certificate without kubeadm, and restarts the API server.
set -e
cd /etc/kubernetes/pki
name=apiserver-etcd-client
openssl req -new -key $name.key -subj /CN=kube-$name |
  openssl x509 -req -CA ca.crt -CAkey ca.key -days 365 -text -out $name.crt 2>/dev/null
pkill -KILL kube-apiserver
echo "Certificate renewed."
