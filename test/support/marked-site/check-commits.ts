import { expect } from 'vitest';
import { commitLines } from '../../../src/cli/output/commits.ts';
import { describeCommit } from '../../../src/operations/commits/describe-commit.ts';
import { runScripted } from '../starling-process.ts';
import type { Markers } from './markers.ts';
import { readSiteLog } from './personal-fields.ts';
import type { Site } from './site.ts';

/** Expects `starling commits` to print no marker and no secret. To save processes, it runs the command itself for one user only. */
export async function checkPrintedCommits(site: Site, markers: Markers): Promise<void> {
  const { logId, commits } = await readSiteLog(site);
  const described = (await Promise.all(commits.map((commit) => describeCommit(commit, logId)))).filter((each) => each !== undefined);
  const { results, messages } = await runScripted(['commits', '--user', 'keeper', '--data', site.directory]);
  expect(results, messages).toContain('UserRegistered  handle="keeper"  (other fields hidden)');

  const secretFields = /"(passwordHash|codeHash|secretHash|sealedKey|keptSession|fingerprint|messageId|conversationId)":"([^"]{8,})"/g;
  const secrets = [...JSON.stringify(commits).matchAll(secretFields)];
  expect(secrets.map(([, field]) => field)).toEqual(expect.arrayContaining(['passwordHash', 'codeHash', 'sealedKey', 'messageId']));
  const output = [results, JSON.stringify(described), ...described.flatMap(commitLines)].join('\n');
  const words = [...markers.words('kept'), ...markers.words('erased'), ...secrets.map((match) => match[2]!), 'Message', 'Conversation'];
  expect(words.filter((word) => output.includes(word))).toEqual([]);
}
