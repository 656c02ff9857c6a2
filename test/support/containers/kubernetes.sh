#!/bin/bash
# Runs a Kubernetes cluster of one node on a test machine, with its data in the working directory. $1 is the node's IP address, and $2 its
# cgroup. kubectl finds it through ~/.kube/config.
set -eo pipefail
address=$1 cgroup=$2
mkdir -p kubernetes/cni ~/.kube
cd kubernetes

# The default route leads nowhere, but a connection to a Service needs one before kube-proxy's rules can redirect it.
ip link add node type bridge
ip address add "$address/24" dev node
ip link set node up
ip route add default dev node
# Docker has set this to DROP.
iptables --policy FORWARD ACCEPT
for folder in /sys/fs/cgroup /sys/fs/cgroup/*; do
  if [ "$(stat -f -c %T "$folder")" != tmpfs ] && mountpoint -q "$folder"; then mkdir -p "$folder/$cgroup"; fi
done

token=$(openssl rand -hex 16)
echo "$token,test,test,system:masters" >tokens.csv
openssl ecparam -name prime256v1 -genkey -noout -out accounts.key
cat >~/.kube/config <<END
apiVersion: v1
kind: Config
clusters: [{ name: test, cluster: { server: 'https://$address:6443', certificate-authority: $PWD/apiserver.crt } }]
users: [{ name: test, user: { token: $token } }]
contexts: [{ name: test, context: { cluster: test, user: test } }]
current-context: test
END

cat >cni/pods.conflist <<END
{ "cniVersion": "1.0.0", "name": "pods", "plugins": [
  { "type": "bridge", "isDefaultGateway": true, "hairpinMode": true, "ipam": { "type": "host-local", "subnet": "10.244.0.0/24" } }] }
END

# A sandbox may lack the right to lower a process's OOM score.
cat >containerd.toml <<END
version = 3
root = "$PWD/containerd"
[plugins."io.containerd.cri.v1.images"]
  pinned_images = { sandbox = "docker.io/library/pause:local" }
[plugins."io.containerd.cri.v1.runtime"]
  restrict_oom_score_adj = true
  cni = { bin_dirs = ["$(dirname "$(command -v cnitool)")/../lib/cni"], conf_dir = "$PWD/cni" }
END

# The kubelet insists on changing these kernel settings. They are the host's, so it gets copies.
for name in vm/{overcommit_memory,panic_on_oom} kernel/{panic,panic_on_oops,keys/root_maxkeys,keys/root_maxbytes}; do
  cat "/proc/sys/$name" >"${name##*/}"
  mount --bind "${name##*/}" "/proc/sys/$name"
done
cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: { anonymous: { enabled: true }, webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
cgroupRoot: /$cgroup
clusterDNS: [$address]
clusterDomain: cluster.local
evictionHard: { memory.available: 100Mi }
imageGCHighThresholdPercent: 100
failSwapOn: false
END

cat >Corefile <<END
cluster.local {
  bind $address
  kubernetes {
    kubeconfig $HOME/.kube/config test
  }
}
END

start() { "$@" >"$1.log" 2>&1 & }
start containerd --config containerd.toml
start etcd --data-dir etcd
start kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address "$address" --cert-dir . --authorization-mode RBAC \
  --token-auth-file tokens.csv --service-account-issuer test --service-account-key-file accounts.key \
  --service-account-signing-key-file accounts.key --service-cluster-ip-range 10.96.0.0/24 --watch-cache=false \
  --kubelet-preferred-address-types InternalIP
until kubectl get --raw /readyz >/dev/null 2>&1; do sleep 0.5; done

start kube-controller-manager --kubeconfig ~/.kube/config --leader-elect=false --service-account-private-key-file accounts.key \
  --root-ca-file apiserver.crt
start kube-scheduler --kubeconfig ~/.kube/config --leader-elect=false
start kubelet --kubeconfig ~/.kube/config --config kubelet.yaml --root-dir "$PWD/kubelet" --node-ip "$address"
# The size of the connection table is the host's setting.
start kube-proxy --kubeconfig ~/.kube/config --conntrack-max-per-core 0
start coredns
wait -n
