import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { withoutAcceptedDifferences } from '../released/accepted.ts';
import { eraseUpgraded } from '../released/erase.ts';
import { readReleased, releasedPath, releasedSets, type ReleasedSet } from '../released/sets.ts';
import { repeatStep, type Need, type Recording, type Step } from '../released/steps.ts';
import { gql } from '../support/graphql-client.ts';
import { startIdentityProvider } from '../support/identity-provider.ts';
import { clockSetTo } from '../support/released-version.ts';
import { startSmtpServer } from '../support/smtp-server.ts';
import { runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { loseDatabase, readSettings } from '../support/user-settings.ts';

// Opens the data of each release and repeats the requests that were recorded with it. See test/released/README.md.
// A set's identity provider has a fixed port, so all tests of a set must be in this file, where they run one after another.

const possibleArchives = releasedSets.flatMap((set): [file: string, set: ReleasedSet, available: Need[]][] => [
  [`data-${set.name}.txz`, set, ['provider', 'place', 'database', 'session']],
  [`data-${set.name}.tgz`, set, ['provider', 'place']],
  [`backup-${set.name}.tar.gz`, set, ['provider', 'database', 'session']],
  [`continuous-${set.name}.tgz`, set, ['provider', 'database', 'session']],
]);
const archives = possibleArchives.filter(([file]) => !file.startsWith('continuous') || existsSync(releasedPath(file)));

test.for(archives)('%s gives the responses of its release', async ([file, set, available]) => {
  const { url, provider, starling, dataDirectory, clock, recording } = await startOn(file, set);
  const tokens = { ...recording.tokens, ...(!available.includes('session') && (await logInAll(url, recording))) };
  const isPossible = ({ needs = [] }: { needs?: readonly Need[] }) => needs.every((need) => available.includes(need));
  const normalize = createNormalizer(recording, available);
  const expected = ({ answer, error }: Step) => normalize(error ? { error } : { answer });
  const actual = async (step: Step) =>
    normalize(withoutAcceptedDifferences(set.name, step, await repeatStep(step, { ...recording, url, provider, tokens })));

  async function expectReads(): Promise<void> {
    const reads = recording.steps.filter((step) => isPossible(step) && !step.once && !step.afterwards);
    expect(reads.length).toBeGreaterThan(35);
    // Counts settle shortly after the read models are built, as the rows of deleted accounts are removed.
    for (const step of reads) await expect.poll(() => actual(step), { message: step.name }).toMatchObject(expected(step));
    for (const { args, answer } of recording.commands.filter(isPossible)) expect(JSON.parse(await starling(...args))).toMatchObject(answer);
  }
  const verify = () => starling('verify', ...(available.includes('database') ? ['--media'] : []));

  set.correct?.(recording, available);
  await expectReads();

  // An erasure is costly, so it covers every set once, and every kind of archive once.
  if (file.endsWith('.txz') || set === releasedSets.at(-1)) {
    await verify();
    await eraseUpgraded(dataDirectory, clock, set);
    set.erase?.(recording, available);
    await expectReads();
  }
  for (const step of recording.steps.filter((each) => isPossible(each) && each.once))
    expect(await actual(step), step.name).toMatchObject(expected(step));
  // A revert runs in the background.
  for (const step of recording.steps.filter((each) => isPossible(each) && each.afterwards))
    await expect.poll(() => actual(step), { message: step.name, timeout: 30_000 }).toMatchObject(expected(step));
  await verify();
});

// v4 is the last set whose settings are in tables, from which the upgrade moves them into the log.
test.for(['data-v4.txz', 'backup-v4.tar.gz'])('the settings in %s survive kill -9 and the loss of the database', async (file) => {
  const patient = { timeout: 90_000, interval: 500 };
  const v4 = releasedSets.find(({ name }) => name === 'v4')!;
  const { node, start, starling, dataDirectory, provider, smtp, recording } = await startOn(file, v4);
  // The migration begins as the node becomes ready.
  await node.kill();
  const resumed = await start();
  const before = await readAllSettings(resumed.url, await logInAll(resumed.url, recording));
  expect(JSON.stringify(before)).toMatch(/ada@new\.example.*"track".*sleet/);
  await expect.poll(() => starling('status', '--json'), patient).not.toContain('not in the event log yet');
  const invitations = await starling('invitation', 'list', '--json');
  await resumed.stop();

  await loseDatabase(dataDirectory);
  const { url } = await start();
  const tokens = await logInAll(url, recording);
  await expect.poll(() => readAllSettings(url, tokens), patient).toEqual(before);
  expect(await starling('invitation', 'list', '--json')).toEqual(invitations);
  const steps = recording.steps.filter(({ name }) =>
    /^(?:email for|invitationValid|join by an old invitation|the secret of an app)/.test(name),
  );
  expect(steps).toHaveLength(11);
  for (const step of steps)
    expect(await repeatStep(step, { ...recording, url, provider, tokens }), step.name).toMatchObject({ answer: step.answer });
  await gql(url, 'mutation { requestPasswordReset(input: { account: "bo" }) { userErrors { code } } }');
  expect((await smtp.next('bo@mail.example')).links[0]).toContain('/reset#');
  await starling('verify');
});

function readAllSettings(url: string, tokens: Record<string, string>): Promise<unknown[]> {
  const read = async (token: string) => [
    await gql(url, '{ about { joining } email { address language } }', {}, token),
    await readSettings(url, token),
  ];
  return Promise.all(Object.values(tokens).map(read));
}

async function startOn(file: string, set: ReleasedSet) {
  const recording = JSON.parse(readReleased(`expected-${set.name}.json`)) as Recording;
  const dataDirectory = join(await tempDir('released'), 'data');
  const [provider, smtp] = [await startIdentityProvider({}, recording.outsidePort), await startSmtpServer()];
  onTestFinished(async () => void (await Promise.all([provider.close(), smtp.stop()])));
  provider.open(`${smtp.settings.publicUrl}/provider`);
  const clock = clockSetTo(Date.parse(recording.made) + 60_000);
  async function starling(...args: readonly string[]): Promise<string> {
    const { exitCode, output } = await runStarling([...args, '--data', dataDirectory], { env: clock });
    expect(exitCode, output).toBe(0);
    return output;
  }
  if (file.startsWith('backup')) await starling('restore', releasedPath(file));
  else if (file.startsWith('continuous')) await starling('restore', await unpack(file, await tempDir('location')));
  else await unpack(file, dirname(dataDirectory));

  const env = {
    ...clock,
    STARLING_OIDC: `${provider.address}?name=Provider`,
    STARLING_MAIL: smtp.settings.mail,
    STARLING_PUSH_SERVICES: provider.url,
    ...set.env?.(provider.url, recording),
  };
  async function start() {
    const node = await startStarling({ dataDirectory, args: recording.flags, env });
    onTestFinished(async () => void (await node.stop()));
    await eventually(async () => (await fetch(`${node.url}/readyz`)).ok, 'the read models are built', 60_000, 50);
    return node;
  }
  const first = await start();
  return { url: first.url, node: first, start, provider, smtp, starling, dataDirectory, clock, recording };
}

/** Returns the path of the archive's only folder. */
async function unpack(file: string, into: string): Promise<string> {
  await promisify(execFile)('tar', ['--extract', '--no-same-owner', '--file', releasedPath(file)], { cwd: into });
  return join(into, (await readdir(into))[0]!);
}

async function logInAll(url: string, recording: Recording): Promise<Record<string, string>> {
  const tokens: Record<string, string> = {};
  for (const [handle, password] of Object.entries(recording.passwords))
    tokens[handle] = (
      await gql(url, 'mutation ($input: LoginInput!) { login(input: $input) { token } }', { input: { handle, password } })
    ).login.token;
  return tokens;
}

/** Removes what legitimately differs: signatures of links, cursors of a restored log, the order of sessions, and the run that this test starts. */
function createNormalizer(recording: Recording, available: readonly Need[]): (outcome: object) => object {
  const recordedRuns = JSON.stringify(recording.steps.find(({ query }) => query === 'statistics'));
  return (outcome) =>
    JSON.parse(JSON.stringify(outcome), (key, value) => {
      if (key === 'cursor' && !available.includes('place')) return undefined;
      // Earlier releases reported a consent that nobody had given.
      if (key === 'indexable') return undefined;
      // Earlier releases named a post's collection of replies by its id, instead of embedding it.
      if (key === 'replies' && value?.type === 'Collection') return value.id;
      if (key === 'sessions') return (value as { id: string }[]).toSorted((a, b) => a.id.localeCompare(b.id));
      if (key === 'runs') return (value.edges as { node: { id: string } }[]).filter(({ node }) => recordedRuns.includes(node.id));
      return typeof value === 'string' ? value.replace(/(?<=\/media\/\w+\/[\w.]+)\?.+/, '?SIGNED') : value;
    }) as object;
}
