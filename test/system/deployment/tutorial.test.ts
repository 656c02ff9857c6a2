import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { packedTarballs } from '../../support/pack.ts';
import { readPage } from '../../support/page-links.ts';
import { tempDir } from '../../support/temp-dir.ts';

// Runs the commands of docs/running/tutorial.md unchanged, in namespaces that have only a loopback interface and a
// disposable view of the system directories.

const exec = promisify(execFile);
const pathOf = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));
const namespaces = ['--mount', '--net', '--pid', '--fork', '--mount-proc'];
const prerequisites = `caddy version && curl -V && ip -V && /usr/bin/python3 -c 'import aiosmtpd' && unshare ${namespaces.join(' ')} true`;
const domain = 'starling.localhost';

/** The page's shell blocks, each with a pattern for the output shown below it, in which "…" matches anything. */
function readSteps() {
  const blocks = /(?<!<!-- not run by the test -->\n\n)```sh\n(.*?)\n```(?:\n\n```text\n(.*?)\n```)?/gs;
  return [...readPage('docs/running/tutorial.md').matchAll(blocks)].map(([, commands, output = '…']) => {
    const literals = output.replace('social.example.org', domain).split('…');
    const pattern = literals.map((text) => text.replaceAll(/\W/g, '\\$&')).join('.*');
    return { commands: commands!, output: new RegExp(`^${pattern}$`, 's') };
  });
}

/** Returns a function that runs commands as root in the namespaces. Shell variables persist between its calls. */
async function startScratchServer(home: string) {
  const init = spawn('unshare', [...namespaces, pathOf('scratch-server.sh'), process.execPath], { stdio: ['pipe', 'pipe', 'inherit'] });
  const exited = once(init, 'exit');
  // When the first process of a PID namespace exits, the kernel kills all others in it.
  onTestFinished(async () => {
    init.stdin.end();
    await exited;
  });
  expect(String(await Promise.race([once(init.stdout, 'data'), exited]))).toBe('ready\n');

  const journal = join(home, 'journal');
  await Promise.all([writeFile(journal, ''), writeFile(join(home, 'variables'), '')]);
  const PATH = '/run/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
  const environment = { PATH, JOURNAL: journal, npm_config_prefix: '/usr/local', npm_config_prefer_offline: 'true' };
  const ns = `/proc/${init.pid}/ns`;

  return async (commands: string): Promise<string> => {
    // Only the installation uses this machine's network and npm settings, to reach the registry.
    const isOnline = commands.startsWith('npm install');
    const enter = [`--mount=${ns}/mnt`, `--pid=${ns}/pid_for_children`, ...(isOnline ? [] : [`--net=${ns}/net`])];
    const script = ['cd "$0"', ...(isOnline ? [commands] : ['set -a', '. ./variables', commands, 'export -p >variables'])].join('\n');
    try {
      const env = { ...(isOnline && process.env), ...environment };
      const { stdout } = await exec('nsenter', [...enter, 'bash', '--norc', '-eo', 'pipefail', '-c', script, home], { env });
      return stdout.replaceAll(/[ \r]+$/gm, '').trim();
    } catch (cause) {
      throw new Error(`These commands failed:\n${commands}\n\nThe services logged:\n${await readFile(journal, 'utf8')}`, { cause });
    }
  };
}

test('the tutorial sets up a site with TLS, email, an operator and a working backup', { timeout: 600_000 }, async ({ skip }) => {
  skip(spawnSync('sh', ['-c', prerequisites]).status !== 0, "needs root and Debian's caddy, curl, iproute2 and python3-aiosmtpd");
  const home = await tempDir('tutorial');
  const { starling } = await packedTarballs();
  await copyFile(starling, join(home, basename(starling)));
  const shell = await startScratchServer(home);

  const steps = readSteps();
  /** Runs the remaining steps up to the one that contains `text`, and returns that step's output. */
  async function followUntil(text: string): Promise<string> {
    const step = steps.shift();
    if (step === undefined) throw new Error(`The tutorial has no step with "${text}".`);
    const output = await shell(step.commands);
    expect(output, step.commands).toMatch(step.output);
    return step.commands.includes(text) ? output : followUntil(text);
  }
  async function graphql(query: string, token?: string) {
    const authorization = token === undefined ? '' : `-H 'authorization: Bearer ${token}'`;
    const response = JSON.parse(await shell(`curl -sS https://${domain}/graphql ${authorization} --json '${JSON.stringify({ query })}'`));
    expect(response.errors).toBeUndefined();
    return response.data;
  }
  const mutate = async (name: string, input: string, token?: string) =>
    (await graphql(`mutation { ${name}(input: { ${input} }) { userErrors { code } } }`, token))[name].userErrors;

  await followUntil('restart caddy');
  for (const path of ['metrics', 'readyz', 'healthz'])
    expect(await shell(`curl -s -w '%{http_code}' https://${domain}/${path}`), path).toBe('404');

  const password = 'seven herons at dawn';
  const secret = new URL(await followUntil('starlingctl setup')).hash.slice(1);
  const input = `token: "${secret}", account: { handle: "ada", password: "${password}", email: "ada@example.org" }`;
  const { token } = (await graphql(`mutation { redeemSetupLink(input: { ${input} }) { token } }`)).redeemSetupLink;
  await expect.poll(() => readFile(join(home, 'mail.log'), 'utf8'), { timeout: 30_000 }).toContain('END MESSAGE');
  const link = new URL(/^https:\S+#\S+$/m.exec(await followUntil('mail.log'))![0]);
  expect(link.host).toBe(domain);
  expect(await mutate('confirmEmail', `token: "${link.hash.slice(1)}"`)).toEqual([]);

  // The session, the operator's powers and the email address survive the restore.
  await followUntil('starlingctl restore');
  expect(await graphql('{ moderation { waiting } }', token)).toEqual({ moderation: { waiting: 0 } });
  expect(await mutate('login', `handle: "ada@example.org", password: "${password}"`)).toEqual([]);
  const newUser = 'handle: "ben", password: "correct horse"';
  expect(await mutate('register', newUser)).toEqual([{ code: 'site-not-set-up' }]);

  const invitation = new URL(await followUntil('invitation create')).hash.slice(1);
  expect(await mutate('register', `${newUser}, invitation: "${invitation}"`)).toEqual([]);
  expect(steps).toEqual([]);
});
