import type { TimedClient } from './client.ts';
import { accountStories } from './stories/accounts.ts';
import { contentStories } from './stories/content.ts';
import { mastodonStories } from './stories/mastodon.ts';
import { restStories } from './stories/rest.ts';
import { staffStories } from './stories/staff.ts';

/**
 * A sequence of requests in which each write changes something, and which can be repeated. It also sends the reads that need what it has
 * created. The client knows a new account as `newcomer`, and `handle` is its handle.
 */
export type Story = (client: TimedClient, handle: string) => Promise<unknown>;

const stories = { ...contentStories, ...accountStories, ...staffStories, ...mastodonStories, ...restStories };

export async function sendWrites(client: TimedClient): Promise<void> {
  const { site } = client;
  const failures: string[] = [];
  for (const [name, story] of Object.entries(stories)) {
    const handle = await site.signUp();
    site.tokens.set('newcomer', site.tokens.get(handle)!);
    await site.caughtUp();
    await story(client, handle).catch((cause: Error) => failures.push(`${name}: ${cause.message}`));
  }
  if (failures.length > 0) throw new Error(`requests have failed:\n${failures.join('\n')}`);
}
