#!/bin/sh
# The first process of a test machine. It runs in new namespaces, and keeps its changes to the system's folders in the folder $1.
set -e

for name in etc opt var; do
  mkdir -p "$1/$name/changes" "$1/$name/work"
  mount -t overlay -o "lowerdir=/$name,upperdir=$1/$name/changes,workdir=$1/$name/work" overlay "/$name"
done
mount -t tmpfs none /run
# Docker and the kubelet would change these settings for the whole host.
for name in kernel vm; do mount --bind -o ro "/proc/sys/$name" "/proc/sys/$name"; done

# A new mount of /sys shows the machine's network devices, and its cgroups begin at the test runner's.
cgroups=$(grep ' /sys/fs/cgroup[ /]' /proc/mounts)
umount --lazy /sys
mount -t sysfs none /sys
echo "$cgroups" | while read -r source path type options _; do
  mkdir -p "$path"
  mount -t "$type" -o "rw,${options#r?,}" "$source" "$path"
done

mount --make-rshared /
ip link set lo up
hostname machine
rm -f /etc/resolv.conf
# slirp4netns answers at this address while the machine is online.
echo 'nameserver 10.0.2.3' >/etc/resolv.conf

echo ready
# The input ends when the test runner does, even if that is killed. The kernel then ends every process of the machine.
cat >/dev/null
