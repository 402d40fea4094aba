#!/usr/bin/env bash
# Configures the root filesystem that all hosts share, and makes the gateway's apt repository.
# Usage: root.sh DIRECTORY KUBERNETES_VERSION...
set -euo pipefail
BUILD=$1 ROOT=$1/root FILES=${0%/*}/files
shift

install -m 755 "$BUILD"/newer/usr/bin/{containerd*,ctr,etcd,etcdctl,etcdutl} \
  "$BUILD/newer/usr/sbin/runc" "$ROOT/usr/bin/"
install -D -m 755 -t "$ROOT/opt/cni/bin" "$BUILD"/newer/usr/lib/cni/{bridge,host-local,loopback,portmap}
cp -r "$FILES"/root/. "$ROOT"
chmod 755 "$ROOT"/usr/local/bin/*

# Root can ssh between the hosts, with a key that's made for this build.
rm -rf "$ROOT/root/.ssh"
install -d -m 700 "$ROOT/root/.ssh"
chroot "$ROOT" ssh-keygen -q -t ed25519 -N '' -C test-real -f /root/.ssh/id_ed25519
cp "$ROOT/root/.ssh/id_ed25519.pub" "$ROOT/root/.ssh/authorized_keys"
echo "* $(< "$ROOT/etc/ssh/ssh_host_ed25519_key.pub")" > "$ROOT/etc/ssh/ssh_known_hosts"

rm -f "$ROOT"/etc/resolv.conf "$ROOT/var/lib/dbus/machine-id" \
  "$ROOT"/etc/systemd/system/multi-user.target.wants/{nginx,haproxy,keepalived}.service \
  "$ROOT"/etc/systemd/system/timers.target.wants/*
# These would use a console, or change the kernel that the hosts share with the machine.
for unit in {console-getty,getty-static}.service \
  systemd-{sysctl,binfmt,modules-load,logind,pstore,firstboot}.service \
  {dev-hugepages,sys-kernel-{debug,tracing,config},sys-fs-fuse-connections,tmp}.mount \
  proc-sys-fs-binfmt_misc.automount; do
  ln -sf /dev/null "$ROOT/etc/systemd/system/$unit"
done

# Packages with the names, versions and units of the upstream ones, so that procedures can use apt.
rm -rf "$ROOT/srv/apt"
for version in "$@"; do
  repository=$ROOT/srv/apt/v${version%.*}/deb
  mkdir -p "$repository"
  for name in kubeadm kubelet kubectl; do
    package=$BUILD/package
    rm -rf "$package"
    install -D "$BUILD/kubernetes/$version/bin/$name" "$package/usr/bin/$name"
    mkdir -m 755 "$package/DEBIAN"
    if [[ -d $FILES/$name ]]; then cp -r "$FILES/$name/." "$package"; fi
    printf '%s\n' "Package: $name" "Version: $version-1.1" 'Architecture: amd64' \
      'Maintainer: test:real' "Description: $name" > "$package/DEBIAN/control"
    if [[ $name == kubelet ]]; then
      mkdir -p "$package/etc/kubernetes/manifests"
      chmod 755 "$package/DEBIAN/postinst"
    fi
    deb=$repository/$name.deb
    dpkg-deb -Znone --build "$package" "$deb" > /dev/null
    printf '%s\n' "$(< "$package/DEBIAN/control")" "Filename: $name.deb" "Size: $(stat -c %s "$deb")" \
      "SHA256: $(sha256sum "$deb" | cut -d ' ' -f 1)" '' >> "$repository/Packages"
    rm -rf "$package"
  done
done
