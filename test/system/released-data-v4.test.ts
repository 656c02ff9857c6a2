import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { withCorrections } from '../released/corrections-v4.ts';
import { repeatStep } from '../released/steps.ts';
import type { Need, Recording, Step } from '../released/steps.ts';
import { eraseUpgraded } from '../support/erasure/erase-upgraded.ts';
import { gql } from '../support/graphql-client.ts';
import { startIdentityProvider } from '../support/identity-provider.ts';
import { clockSetTo } from '../support/released-version.ts';
import { startSmtpServer } from '../support/smtp-server.ts';
import { runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { loseDatabase, readSettings } from '../support/user-settings.ts';

// Opens the data of b93d5a16 and repeats the requests that were recorded with it. See test/released/README.md.

const released = (name: string) => fileURLToPath(new URL(`../released/${name}`, import.meta.url));
const recording = JSON.parse(await readFile(released('expected-v4.json'), 'utf8')) as Recording;

/** The set marks deleted text with a prefix. */
const deletedTexts =
  'bio closed description edit former list message name note option passkey picture post question removed text warning word'
    .split(' ')
    .map((name) => `forget-${name}`);

const dataSets: [string, Need[]][] = [
  ['data-v4.txz', ['provider', 'place', 'database', 'session']],
  ['data-v4.tgz', ['provider', 'place']],
  ['backup-v4.tar.gz', ['provider', 'database', 'session']],
];

test.for(dataSets)('%s opens, and gives the responses of its release', { timeout: 240_000 }, async ([file, available]) => {
  await expectRecordedResponses(await startOn(file), available);
});

test.for(dataSets)('%s gives the same responses after an erasure', { timeout: 240_000 }, async ([file, available]) => {
  const system = await startOn(file);
  await eraseUpgraded(system.dataDirectory, system.clock, deletedTexts);
  // Moderation histories showed two removed posts, which can no longer be appealed.
  const redacted = JSON.parse(JSON.stringify(recording), (key, value: unknown) => {
    if (typeof value !== 'string' || !value.startsWith('forget-removed')) return value;
    return key === 'deletedText' ? null : '';
  }) as Recording;
  await expectRecordedResponses(system, available, redacted);
});

async function expectRecordedResponses(
  { url, provider, starling }: Awaited<ReturnType<typeof startOn>>,
  available: readonly Need[],
  recorded = recording,
): Promise<void> {
  const target = {
    ...recording,
    url,
    provider,
    tokens: { ...recording.tokens, ...(!available.includes('session') && (await logInAll(url))) },
  };
  const isPossible = ({ needs = [] }: { needs?: readonly Need[] }) => needs.every((need) => available.includes(need));
  const steps = withCorrections(recorded.steps, available).filter(isPossible);
  expect(steps.length).toBeGreaterThan(150);
  const expected = ({ answer, error }: Step) => normalize(error ? { error } : { answer }, available);
  const actual = async (step: Step) => normalize(await repeatStep(step, target), available);

  // Counts settle shortly after the read models are built, as the rows of deleted accounts are removed.
  for (const step of steps.filter(({ once }) => !once))
    await expect.poll(() => actual(step), { message: step.name }).toMatchObject(expected(step));
  for (const { args, answer } of recorded.commands.filter(isPossible)) expect(JSON.parse(await starling(...args))).toMatchObject(answer);
  for (const step of steps.filter(({ once }) => once)) expect(await actual(step), step.name).toMatchObject(expected(step));
  await starling('verify', ...(available.includes('database') ? ['--media'] : []));
}

test.for(['data-v4.txz', 'backup-v4.tar.gz'])(
  'the settings in %s survive kill -9 and the loss of the database',
  { timeout: 240_000 },
  async (file) => {
    const patient = { timeout: 90_000, interval: 500 };
    const { node, start, starling, dataDirectory, provider, smtp } = await startOn(file);
    // The migration begins as the node becomes ready.
    await node.kill();
    const resumed = await start();
    const before = await readAllSettings(resumed.url, await logInAll(resumed.url));
    expect(JSON.stringify(before)).toMatch(/ada@new\.example.*"track".*sleet/);
    await expect.poll(() => starling('status', '--json'), patient).not.toContain('not in the event log yet');
    const invitations = await starling('invitation', 'list', '--json');
    await resumed.stop();

    await loseDatabase(dataDirectory);
    const { url } = await start();
    const tokens = await logInAll(url);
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
  },
);

function readAllSettings(url: string, tokens: Record<string, string>): Promise<unknown[]> {
  const read = async (token: string) => [
    await gql(url, '{ about { joining } email { address language } }', {}, token),
    await readSettings(url, token),
  ];
  return Promise.all(Object.values(tokens).map(read));
}

async function startOn(file: string) {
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
  if (file.startsWith('backup')) await starling('restore', released(file));
  else await promisify(execFile)('tar', ['--extract', '--no-same-owner', '--file', released(file)], { cwd: dirname(dataDirectory) });

  const env = {
    ...clock,
    STARLING_OIDC: `${provider.address}?name=Provider`,
    STARLING_MAIL: smtp.settings.mail,
    STARLING_PUSH_SERVICES: provider.url,
  };
  async function start() {
    const node = await startStarling({ dataDirectory, args: recording.flags, env });
    onTestFinished(async () => void (await node.stop()));
    await eventually(async () => (await fetch(`${node.url}/readyz`)).ok, 'the read models are built', 60_000, 50);
    return node;
  }
  const first = await start();
  return { url: first.url, node: first, start, provider, smtp, starling, dataDirectory, clock };
}

async function logInAll(url: string): Promise<Record<string, string>> {
  const tokens: Record<string, string> = {};
  for (const [handle, password] of Object.entries(recording.passwords))
    tokens[handle] = (
      await gql(url, 'mutation ($input: LoginInput!) { login(input: $input) { token } }', { input: { handle, password } })
    ).login.token;
  return tokens;
}

/** Removes what legitimately differs: signatures of links, cursors of a restored log, the order of sessions, and the run that this test starts. */
function normalize(outcome: object, available: readonly Need[]): object {
  return JSON.parse(JSON.stringify(outcome), (key, value) => {
    if (key === 'cursor' && !available.includes('place')) return undefined;
    // That release did not group notifications.
    if (key === 'group_key') return undefined;
    if (key === 'sessions') return (value as { id: string }[]).toSorted((a, b) => a.id.localeCompare(b.id));
    if (key === 'runs') return (value.edges as { node: { id: string } }[]).filter(({ node }) => recordedRuns.includes(node.id));
    return typeof value === 'string' ? value.replace(/(?<=\/media\/\w+\/\w+)\?.+/, '?SIGNED') : value;
  }) as object;
}

const recordedRuns = JSON.stringify(recording.steps.find(({ name }) => name === 'statistics'));
