import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { imageOf, startDockerMachine } from '../support/containers/docker.ts';
import { applying, kubernetesMissing, loadImages, nodeAddress, startKubernetes, useNamespace } from '../support/containers/kubernetes.ts';
import type { Machine } from '../support/containers/machine.ts';
import { commandsOf } from '../support/containers/manual.ts';
import { natsImage, natsObjects } from '../support/containers/nats-chart.ts';
import { setUpSite, type Site } from '../support/containers/site.ts';
import { s3Missing, startS3Server, type S3Server } from '../support/s3-server.ts';
import { expectTiming } from '../support/timing.ts';

const manual = commandsOf('docs/running/kubernetes.md');
const missing = kubernetesMissing ?? s3Missing;
const slowly = { timeout: 240_000, interval: 1_000 };
let machine: Machine;

beforeEach(({ skip }) => void (missing && skip(missing)));
afterAll(() => machine?.stop());
beforeAll(async () => {
  if (missing) return;
  machine = await startDockerMachine();
  await startKubernetes(machine);
});

const starlingIn = (deployment: string) => (args: string) => machine.run(`kubectl exec deployment/${deployment} -- starling ${args}`);
const reachService = async () =>
  machine.reach(`${await machine.run("kubectl get service starling --output 'jsonpath={.spec.clusterIP}'")}:80`);
const untilRolledOut = () => machine.run('kubectl rollout status deployment --selector starling-node --timeout 5m');
const podOf = (component: string) => `$(kubectl get pods --selector app.kubernetes.io/component=${component} --output name | head -n 1)`;
const countRestarts = async () =>
  (await machine.run("kubectl get pods --output 'jsonpath={..restartCount}'")).split(' ').reduce((sum, count) => sum + Number(count), 0);

const backUp = () =>
  machine.run(`
    ${manual.quoted('kubectl create job first-backup --from cronjob/starling-backup')}
    kubectl wait job/first-backup --for condition=Complete --timeout 3m || { kubectl logs job/first-backup; exit 1; }
    kubectl delete job first-backup`);

const stopNodes = () =>
  machine.run(`
    ${manual.quoted('kubectl scale deployment --selector starling-node --replicas 0')}
    kubectl wait pods --selector app.kubernetes.io/name=starling --for delete --timeout 3m`);

describe('a single server on Kubernetes, run as the manual says', () => {
  const starling = starlingIn('starling');
  let site: Site;

  afterAll(() => (missing ? undefined : stopNodes()));
  beforeAll(async () => {
    if (missing) return;
    await useNamespace(machine, 'single');
    const output = await machine.run(manual.block('deploy/kubernetes/single'));
    site = await setUpSite(await reachService(), output, starling);
  });

  test('replaces a deleted pod, and loses no acknowledged write', async () => {
    await site.underLoad(() => machine.run(`kubectl delete ${podOf('gateway')}`).then(untilRolledOut));
    await site.expectEverythingKept();
  });

  test('keeps seven nightly backups within its memory limit, and restores one', async () => {
    await machine.run(`kubectl exec deployment/starling -- bash -ec 'cd /backups; touch 2001-01-0{1..7}.tar.gz'`);
    await backUp();
    expect((await machine.run('kubectl exec deployment/starling -- ls /backups')).split('\n')).toEqual([
      ...[2, 3, 4, 5, 6, 7].map((day) => `2001-01-0${day}.tar.gz`),
      new Date().toISOString().replace(/T.+/, '.tar.gz'),
    ]);
    expect(await countRestarts()).toBe(0);

    await stopNodes();
    await machine.run(manual.block('starling-tools --replicas 1'));
    await machine.run(manual.quoted('kubectl exec deployment/starling-tools -- mv /data/starling /data/old'));
    await machine.run(manual.block('starling restore').replace('kubernetes/cluster', 'kubernetes/single'));
    await untilRolledOut();
    await site.expectEverythingKept();
    expect(await starling('verify --media')).toMatch(/^sound$/m);
  });

  test('keeps its data and backups when the manifests are deleted and applied again', async () => {
    await machine.run(`
      kubectl exec deployment/starling -- touch /backups/kept
      address=$(kubectl get service starling --output 'jsonpath={.spec.clusterIP}')
      ${manual.quoted('kubectl delete --kustomize')} deploy/kubernetes/single --cascade=foreground
      # The members know the Service by its address.
      echo "  - patch: '{ apiVersion: v1, kind: Service, metadata: { name: starling }, spec: { clusterIP: $address } }'" \\
        >>deploy/kubernetes/single/kustomization.yaml
      kubectl apply --kustomize deploy/kubernetes/single`);
    await untilRolledOut();
    await site.expectEverythingKept();
    expect(await machine.run('kubectl exec deployment/starling -- ls /backups')).toContain('kept');
  });
});

describe('a cluster on Kubernetes, run as the manual says', () => {
  const starling = starlingIn('starling-gateway');
  const sql = (...statements: string[]) =>
    machine.run(`docker exec postgres psql -U admin ${statements.map((each) => `-c "${each}"`).join(' ')}`);
  let s3: S3Server;
  let site: Site;

  afterAll(() => s3?.remove());
  beforeAll(async () => {
    if (missing) return;
    s3 = await startS3Server();
    const media = new URL(await s3.createBucket());
    machine.share(Number(media.port));
    media.hostname = nodeAddress;
    await machine.run(`
      docker run --detach --name postgres --network host --env POSTGRES_USER=admin --env POSTGRES_DB=admin --env POSTGRES_PASSWORD=admin \\
        ${imageOf('compose.yaml', 'postgres')} -c max_connections=150
      until docker exec postgres pg_isready; do sleep 0.5; done`);
    // The role has no special privileges.
    await sql("create role starling login password 'secret'", 'create database starling owner starling');
    await loadImages(machine, natsImage);
    await useNamespace(machine, 'cluster');
    const output = await machine.run(
      manual
        .block('helm install')
        .replace(/^helm .+/m, () => applying(natsObjects))
        .replace(/postgresql:[^']+/, `postgresql://starling:secret@${nodeAddress}/starling`)
        .replace(/https:[^']+/, media.href),
    );
    await untilRolledOut();
    site = await setUpSite(await reachService(), output, starling);
  });

  test('replaces every pod in a rolling update, and loses no acknowledged write', async () => {
    const oldPods = (await machine.run('kubectl get pods --selector app.kubernetes.io/name=starling --output name')).split('\n');
    const disruption = await site.underLoad(async () => {
      await machine.run('kubectl rollout restart deployment --selector starling-node');
      await untilRolledOut();
      await machine.run(`kubectl wait ${oldPods.join(' ')} --for delete --timeout 3m`);
    });
    console.log('rolling update', disruption);
    expectTiming(disruption.longestMs).toBeLessThan(3_000);
    await site.expectEverythingKept();
  });

  test('protects each role with a disruption budget', async () => {
    const budgets = "kubectl get poddisruptionbudgets --output 'jsonpath={..expectedPods} {..disruptionsAllowed}'";
    await expect.poll(() => machine.run(budgets), slowly).toBe('3 2 2 1 1 1');
  });

  test('gives shards to added actor nodes', async () => {
    await site.underLoad(async () => {
      await machine.run(manual.block('--replicas 5'));
      await expect.poll(async () => (await starling('status')).match(/actors, [1-9]\d* shards/g), slowly).toHaveLength(5);
    });
    await site.expectEverythingKept();
  });

  test('replaces a deleted pod of each role and of NATS, and loses no acknowledged write', async () => {
    const pods = `${['gateway', 'actors', 'projections'].map(podOf).join(' ')} pod/nats-0`;
    console.log('deleted pods', await site.underLoad(() => machine.run(`kubectl delete --now ${pods}`).then(untilRolledOut)));
    await site.expectEverythingKept();
  });

  test('takes gateways out of the Service while PostgreSQL is down, and restarts no pod', async () => {
    const restarts = await countRestarts();
    const readiness = () =>
      machine.run("kubectl get endpointslices --selector kubernetes.io/service-name=starling --output 'jsonpath={..ready}'");
    await machine.run('docker stop postgres');
    await expect.poll(readiness, slowly).toBe('false false');
    await machine.run('docker start postgres');
    await expect.poll(readiness, slowly).toBe('true true');
    expect(await countRestarts()).toBe(restarts);
  });

  test('is backed up by the nightly job, and restored into a new database and space', async () => {
    await backUp();
    await stopNodes();
    await sql('drop database starling with (force)', 'create database starling owner starling');
    await machine.run(`
      sed -i '/STARLING_LOG=/a\\      - STARLING_SPACE=restored' deploy/kubernetes/cluster/kustomization.yaml
      ${manual.block("'!starling-node'")}
      ${manual.block('starling-tools --replicas 1')}
      ${manual.block('starling restore')}`);
    await untilRolledOut();
    await site.underLoad(() => starling('status'));
    await site.expectEverythingKept();
    expect(await starling('verify --media')).toMatch(/^sound$/m);
  });
});
