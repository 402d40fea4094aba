#!/usr/bin/env bash
# Boots one host: systemd in its own namespaces, on an overlay of the shared root filesystem.
# host.ts starts this inside the sandbox, in a new network namespace, and passes the variables.
set -euo pipefail

[[ -z $(ip -o address) || ${1:-} == init ]] || { echo "Not a new network namespace" >&2; exit 1; }

if [[ ${1:-} != init ]]; then
  for cgroup in $CGROUPS; do echo $$ > "$cgroup/cgroup.procs"; done
  # The sandbox's first process is in the switch's network namespace.
  ip link add eth0 address "$(printf '02:00:00:00:00:%02x' "${ADDRESS##*.}")" type veth \
    peer name "$HOST" netns 1
  nsenter --target 1 --net ip link set "$HOST" master switch up
  ip link set lo up
  ip address add "$ADDRESS/24" dev eth0
  ip link set eth0 up
  if [[ $ADDRESS != "$GATEWAY" ]]; then ip route add default via "$GATEWAY"; fi
  echo "$FORWARDS" > /proc/sys/net/ipv4/ip_forward
  for node in $POD_ROUTES; do ip route add "10.244.${node##*.}.0/24" via "$node"; done
  exec unshare --mount --uts --ipc --cgroup --pid --fork bash "$0" init
fi

(($$ == 1)) || { echo "Not a new PID namespace" >&2; exit 1; }
read -r pid _ < /proc/self/stat
mount -t overlay overlay -o "lowerdir=$ROOT,upperdir=$DISK/upper,workdir=$DISK/work" "$DISK/root"
cd "$DISK/root"
mount --bind "$DISK/var" var # containerd's overlays can't be on another overlay
mount -t tmpfs -o mode=755 tmpfs run
mkdir run/lab run/fake
mount --bind "$LAB" run/lab

# fake FILE TEXT: shows the host another text in place of a file in /proc.
fake() {
  echo "$2" > "run/fake/${1//\//-}"
  mount --bind "run/fake/${1//\//-}" "proc/$1"
}

# Only the network's sysctls are the host's own. The kubelet insists on some that belong to the
# whole machine, so it's shown files that already have the values that it wants.
mount -t proc proc proc
mount --bind proc/sys proc/sys
mount --bind proc/sys/net proc/sys/net
mount -o remount,bind,ro proc/sys
[[ ! -e proc/sysrq-trigger ]] || mount --bind -o ro proc/sysrq-trigger proc/sysrq-trigger
[[ ! -e proc/swaps ]] || fake swaps "$(head -n 1 proc/swaps)"
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000 \
  "kernel/random/boot_id=$(< /proc/sys/kernel/random/uuid)"; do
  fake "sys/${setting%=*}" "${setting#*=}"
done

mount -t sysfs -o ro sysfs sys
mount -t tmpfs -o mode=755 tmpfs sys/fs/cgroup
while read -r type target options; do
  mkdir ".$target"
  if [[ $type == cgroup2 ]]; then options=rw; fi
  mount -t "$type" -o "$options" "$type" ".$target"
done <<< "$HIERARCHIES"

mount -t tmpfs -o mode=755 tmpfs dev
for device in null zero full random urandom tty; do cp -a "/dev/$device" dev/; done
cp -a /dev/null dev/kmsg
cp -a /dev/null dev/console
mkdir dev/pts dev/shm
mount -t devpts -o newinstance,ptmxmode=666,mode=620,gid=5 devpts dev/pts
ln -s pts/ptmx dev/ptmx

pivot_root . mnt
hash -r
umount --lazy /mnt
mount --make-rshared /
hostname "$HOST"
echo "$pid"
exec env -i container=test-real $UNPRIVILEGED /sbin/init &> /dev/null
