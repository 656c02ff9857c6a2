import { execFileSync, spawn } from 'node:child_process';
import { expect, test } from 'vitest';
import { endWithRunner } from '../support/end-with-runner.ts';
import { gqlResponse } from '../support/graphql-client.ts';
import { livedInData } from '../support/lived-in/lived-in-data.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { startStarling } from '../support/starling-process.ts';
import { eventually } from '../support/wait-for.ts';

test.skipIf(!canTrace())(
  'a node exits with an error when a sync fails, and recovers on restart (needs strace that may attach)',
  async ({ onTestFinished }) => {
    const dataDirectory = await livedInData('stopped');
    const node = await startStarling({ dataDirectory });
    onTestFinished(() => node.kill());
    const token = await tokenOf(node.url, 'ada');

    const strace = spawn('strace', ['-f', '-e', 'trace=fdatasync', '-e', 'inject=fdatasync:error=EIO', '-p', String(node.pid)], {
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    endWithRunner(strace);
    let straceOutput = '';
    strace.stderr.setEncoding('utf8').on('data', (text: string) => (straceOutput += text));
    await eventually(() => straceOutput.includes('attached'), 'strace is attached');
    const query = 'mutation { createPost(input: { text: "lost?" }) { position } }';
    // The connection may close before the response arrives.
    await gqlResponse(node.url, query, {}, token).catch(() => undefined);
    expect(await node.ended).toBe(1);
    expect(node.output()).toContain('starling: the event log has failed: the log was stopped');

    const next = await startStarling({ dataDirectory });
    onTestFinished(async () => void (await next.stop()));
    const response = await gqlResponse(next.url, 'mutation { createPost(input: { text: "again" }) { post { text } } }', {}, token);
    expect(response).toMatchObject({ data: { createPost: { post: { text: 'again' } } } });
  },
);

function canTrace(): boolean {
  try {
    execFileSync('strace', ['-o', '/dev/null', '-e', 'trace=none', 'true'], { stdio: 'ignore', timeout: 10_000 });
    return true;
  } catch {
    return false;
  }
}
