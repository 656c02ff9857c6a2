import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../wait-for.ts';
import { buildStandIns, dockerMissing, findMissing } from './docker.ts';
import type { Machine } from './machine.ts';
import { readPage } from '../page-links.ts';

/** The address at which pods reach the machine. */
export const nodeAddress = '10.200.0.1';

/** Why the tests that run pods are skipped, if they are. */
export const kubernetesMissing: string | undefined =
  dockerMissing ??
  (findMissing('kube-apiserver', 'kubelet', 'kube-proxy', 'kubectl', 'etcd', 'cnitool', 'coredns', 'openssl').length === 0
    ? undefined
    : 'Install kubernetes-server, kubernetes-node, kubernetes-client, etcd, cni-plugins and coredns from conda-forge, as .ci/install does.');

/** Starts a cluster of one node on a Docker machine. It has Starling's image, and stand-ins for the others that the manifests need. */
export async function startKubernetes(machine: Machine): Promise<void> {
  const kubectlImage = /name: (\S+\/kubectl), newTag: (\S+)/
    .exec(readPage('deploy/kubernetes/single/kustomization.yaml'))!
    .slice(1)
    .join(':');
  await machine.run('mkdir -p programs && cp -L "$(command -v kubectl)" "$(command -v tini-static)" programs');
  await buildStandIns(machine, 'programs', { pause: 'pause:local', kubectl: kubectlImage });
  const output = machine.start('kubernetes', `exec bash test/support/containers/kubernetes.sh ${nodeAddress} ${machine.cgroup}`);
  const isReady = () => machine.run('kubectl wait node/machine --for condition=Ready --timeout 0 && kubectl get serviceaccount default');
  await eventually(isReady, 'the node is ready', 180_000, 1_000).catch((cause: unknown) => {
    throw new Error(`${output()}\n${readLogs(join(machine.folder, 'kubernetes'))}`, { cause });
  });
  await loadImages(machine, 'pause:local', kubectlImage, 'starling:local');
  // All pods must fit on one node with two cores.
  await machine.run("sed -i 's/cpu: [0-9]*m/cpu: 10m/' deploy/kubernetes/*/*.yaml");
}

/** Copies images from Docker to the node, instead of through a registry. */
export async function loadImages(machine: Machine, ...images: string[]): Promise<void> {
  await machine.run(`docker save ${images.join(' ')} | ctr --namespace k8s.io images import -`);
}

/** Makes a new namespace the current one. It refuses pods that miss the restricted standard, and its claims find empty volumes. */
export async function useNamespace(machine: Machine, name: string): Promise<void> {
  const volumes = Array.from({ length: 5 }, (_, index) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: `${name}-${index}` },
    spec: {
      capacity: { storage: '100Gi' },
      accessModes: ['ReadWriteOnce'],
      // Unlike hostPath, this kind of volume follows a pod's fsGroup, as block storage does.
      local: { path: join(machine.folder, 'volumes', `${name}-${index}`) },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'Exists' }] }] } },
    },
  }));
  await machine.run(`
    mkdir -p ${volumes.map(({ spec }) => spec.local.path).join(' ')}
    kubectl create namespace ${name}
    kubectl label namespace ${name} pod-security.kubernetes.io/enforce=restricted
    kubectl config set-context --current --namespace ${name}
    ${applying(volumes)}`);
}

/** Returns a command that creates `objects`. */
export const applying = (objects: readonly object[]): string =>
  `kubectl apply --filename - <<'END'\n${JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects })}\nEND`;

function readLogs(folder: string): string {
  const logs = readdirSync(folder).filter((name) => name.endsWith('.log'));
  return logs.map((name) => `${name}:\n${readFileSync(join(folder, name), 'utf8').slice(-1_500)}`).join('\n');
}
