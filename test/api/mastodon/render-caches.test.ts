import { expect, test } from 'vitest';
import { toAccount } from '../../../src/api/mastodon/entities/account.ts';
import { renderText } from '../../../src/api/mastodon/entities/text.ts';
import type { Context } from '../../../src/network/model/context.ts';
import type { UserRow } from '../../../src/network/model/rows/user-row.ts';
import { cacheScale } from '../../../src/platform/machine-memory.ts';

const summary = { place: '1', locked: false, posted_at: null };

/** Without `--public-url`, the client's Host header determines the length of every URL. */
const context = {
  clientInfo: { publicUrl: `http://${'a'.repeat(10_000)}.example` },
  loaders: { cache: { accountSummary: () => summary } },
  services: { membersOnly: { isOn: false }, operators: { named: [] }, numericIds: { formatPlace: String } },
} as unknown as Context;

const users = Array.from(
  { length: 1_000 * cacheScale() },
  (_, index) => ({ id: `${index}`, handle: 'amy', bio: '', createdAt: 0 }) as UserRow,
);

test.each([
  ['texts', async (index: number): Promise<object> => renderText(`#tag${index}`, context)],
  ['accounts', (index: number) => toAccount(users[index]!, context)],
])('rendered %s are reused, and evicted by their size', async (_, render) => {
  const oldest = await render(0);
  expect(await render(0)).toBe(oldest);
  for (let index = 1; index < users.length; index += 1) await render(index);
  expect(await render(0)).not.toBe(oldest);
});
