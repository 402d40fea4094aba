#!/bin/bash
# Issues one member's certificates and copies them to its host. Usage: bash issue-certs.sh etcd-2
set -e
work=/tmp/${1:?name a member}
rm -rf $work
mkdir -p $work/pki/etcd
cp /etc/kubernetes/pki/etcd/ca.* $work/pki/etcd/
cp $1.yaml $work/config.yaml
echo "certificatesDir: $work/pki" >> $work/config.yaml
for cert in etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client; do
  kubeadm init phase certs $cert --config $work/config.yaml
done
rm $work/pki/etcd/ca.key
scp -q -r $work/pki $1:/etc/kubernetes/
