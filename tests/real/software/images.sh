#!/usr/bin/env bash
# Makes container images from the downloaded programs, as files for the gateway's registry.
# Usage: images.sh DIRECTORY KUBERNETES_VERSION...
set -euo pipefail
BUILD=$1 ROOT=$1/root LAYER=$1/layer REGISTRY=$1/root/srv/registry FILES=${0%/*}/files
shift

# blob MEDIA_TYPE: moves standard input into the registry, and prints its descriptor.
blob() {
  local digest size
  cat > "$BUILD/blob"
  digest=sha256:$(sha256sum "$BUILD/blob" | cut -d ' ' -f 1) size=$(stat -c %s "$BUILD/blob")
  mv "$BUILD/blob" "$REGISTRY/blobs/$digest"
  echo "{\"mediaType\":\"application/vnd.oci.image.$1\",\"digest\":\"$digest\",\"size\":$size}"
}

# borrow PATH...: copies programs from the root filesystem into the next image, with their libraries.
borrow() {
  local file libraries
  libraries=$(chroot "$ROOT" ldd "$@" 2> /dev/null | grep -oE '/[^ ]+ \(' | cut -d ' ' -f 1 || true)
  for file in "$@" $libraries; do
    mkdir -p "$LAYER${file%/*}"
    chroot "$ROOT" cat "$file" > "$LAYER$file"
    chmod 755 "$LAYER$file"
  done
}

with_shell() {
  local applet
  install -D "$ROOT/usr/bin/busybox" "$LAYER/bin/busybox"
  for applet in $("$LAYER/bin/busybox" --list); do
    [[ -e $LAYER/bin/$applet ]] || ln -s busybox "$LAYER/bin/$applet"
  done
}

with_programs() {
  install -D -t "$LAYER/usr/local/bin" "$@"
  borrow /usr/bin/true # for the loader and the C library
}

# with_wrapped PROGRAM: adds a program behind its script in files/wrappers/.
with_wrapped() {
  with_shell
  with_programs "$FILES/wrappers/${1##*/}"
  install -D -t "$LAYER/opt/real" "$1"
}

# image NAME/TAG CONFIG: publishes the layer, and starts a new one. The tag `any` matches every tag.
image() {
  local layer config manifest=$REGISTRY/manifests/$1
  install -d -m 1777 "$LAYER/tmp"
  layer=$(tar -C "$LAYER" -cf - . | blob layer.v1.tar)
  rm -rf "$LAYER"
  config=$(chroot "$ROOT" jq -n --argjson layer "$layer" "{architecture: \"amd64\", os: \"linux\",
    rootfs: {type: \"layers\", diff_ids: [\$layer.digest]},
    config: ({Env: [\"PATH=/usr/local/bin:/usr/sbin:/usr/bin:/bin\"]} + $2)}" | blob config.v1+json)
  mkdir -p "${manifest%/*}"
  echo "{\"schemaVersion\":2,\"mediaType\":\"application/vnd.oci.image.manifest.v1+json\",\
\"config\":$config,\"layers\":[$layer]}" > "$manifest"
  blob manifest.v1+json < "$manifest" > /dev/null
}

rm -rf "$LAYER" "$REGISTRY"
mkdir -p "$REGISTRY/blobs"
for version in "$@"; do
  for name in kube-{apiserver,controller-manager,scheduler}; do
    with_programs "$BUILD/kubernetes/$version/bin/$name"
    image "$name/v$version" '{}'
  done
  borrow /usr/sbin/{ip{,6}tables{,-save,-restore},nft,conntrack}
  borrow /usr/lib/x86_64-linux-gnu/{libm.so.6,xtables/libxt_standard.so}
  cp -a "$ROOT/usr/lib/x86_64-linux-gnu/xtables" "$LAYER/usr/lib/x86_64-linux-gnu/"
  install -D -m 644 -t "$LAYER/etc" "$ROOT/etc/protocols"
  with_wrapped "$BUILD/kubernetes/$version/bin/kube-proxy"
  image "kube-proxy/v$version" '{}'
done

with_wrapped "$BUILD/newer/usr/bin/etcd"
with_programs "$BUILD"/newer/usr/bin/etcd{ctl,utl}
image etcd/any '{}'

with_wrapped "$BUILD/coredns/bin/coredns"
image coredns/any '{Entrypoint: ["coredns"]}'

with_shell
# kubeadm's health check before an upgrade runs `/pause -v` as a Job.
printf '%s\n' '#!/bin/sh' '[ "$1" != -v ] || exit 0' 'trap exit TERM' 'sleep infinity & wait' |
  install /dev/stdin "$LAYER/pause"
image pause/any '{Entrypoint: ["/pause"]}'

with_shell
image busybox/any '{Cmd: ["sh"]}'

with_shell
borrow /usr/sbin/nginx /usr/bin/curl
mkdir -p "$LAYER"/{run,var/lib/nginx,var/log/nginx}
cp -r "$FILES/nginx/." "$LAYER"
image nginx/any '{Cmd: ["nginx", "-g", "daemon off;"], StopSignal: "SIGQUIT"}'
