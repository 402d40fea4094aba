#!/usr/bin/env bash
# Downloads the software, and makes the hosts' root filesystem. It installs nothing on the machine.
# Usage: packages.sh DIRECTORY KUBERNETES_VERSION...
set -euo pipefail
BUILD=$1
shift

COREDNS=1.8.4
SUITE=trixie # the last Debian whose systemd runs on cgroup v1
NEWER=sid    # for containerd, runc, the CNI plugins and etcd
KEYRING=/usr/share/keyrings/debian-archive-keyring.gpg

MIRROR=$(grep -rhoE 'https?://[^ ]+/debian/?( |$)' /etc/apt/sources.list /etc/apt/sources.list.d \
  2> /dev/null | sed -n '1s/ //g;1p' || true)
[[ -n $MIRROR ]] || { echo "There is no Debian mirror in this machine's apt sources." >&2; exit 1; }

# unpack SUITE DIRECTORY PACKAGE...
unpack() {
  local suite=$1 into=$2 apt=$BUILD/apt deb
  shift 2
  mkdir -p "$apt"/{lists/partial,cache/archives/partial} "$into"
  echo "deb [signed-by=$KEYRING] $MIRROR $suite main" > "$apt/sources.list"
  local options=(-qq -o "Dir::Etc::sourcelist=$apt/sources.list" -o Dir::Etc::sourceparts=/dev/null
    -o "Dir::State=$apt" -o Dir::State::status=/dev/null -o "Dir::Cache=$apt/cache"
    -o Acquire::Languages=none -o APT::Sandbox::User=root)
  apt-get "${options[@]}" update
  (cd "$apt" && apt-get "${options[@]}" download "$@")
  for deb in "$apt"/*.deb; do dpkg -x "$deb" "$into"; done
  rm -rf "$apt"
}

# from_conda DIRECTORY PACKAGE...
from_conda() {
  MAMBA_REGISTER_ENVS=false XDG_CACHE_HOME=$BUILD/mamba CONDA_PKGS_DIRS=$BUILD/mamba/pkgs \
    micromamba create -q -y -r "$BUILD/mamba" -p "$1" --override-channels -c conda-forge "${@:2}"
}

rm -rf --one-file-system "$BUILD"
mkdir -p "$BUILD"
for version in "$@"; do
  from_conda "$BUILD/kubernetes/$version" "kubernetes-server=$version" "kubernetes-client=$version"
done
from_conda "$BUILD/coredns" "coredns=$COREDNS"
unpack "$NEWER" "$BUILD/newer" containerd runc containernetworking-plugins etcd-server etcd-client
unpack "$SUITE" "$BUILD/tools" mmdebstrap

apt-config dump | grep -E '^Acquire::(Check-|https?::)' > "$BUILD/apt.conf" || true
packages=systemd,systemd-sysv,dbus,procps,psmisc,iproute2,iptables,nftables,conntrack,ethtool
packages+=,libseccomp2,openssh-server,openssl,sudo,curl,jq,less,iputils-ping,socat,strace
packages+=,netcat-openbsd,haproxy,keepalived,nginx,busybox-static
unshare --mount "$BUILD/tools/usr/bin/mmdebstrap" --quiet --mode=root --variant=minbase \
  --include="$packages" --keyring="$KEYRING" --aptopt="$BUILD/apt.conf" \
  --dpkgopt=force-unsafe-io "$SUITE" "$BUILD/root" "$MIRROR"
rm -rf "$BUILD"/{mamba,tools,apt.conf} "$BUILD"/root/etc/apt/{sources.list,apt.conf.d/99mmdebstrap}
