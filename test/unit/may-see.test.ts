import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';

const withoutRule = {
  'edits/history.ts': 'counts the versions of a post that the viewer already sees',
  'filters/queries.ts': 'compares the author with the viewer, and returns no post',
  'mastodon/time-ids.ts': 'turns a time into a page boundary, and returns no post',
  'accounts/operator-queries.ts': 'the author of a post, for the command line',
  'edits/queries.ts': 'about posts that the loader gives, or has given',
  'export/pictures.ts': 'the user’s own',
  'mastodon/entities/account.ts': 'the day of the last post',
  'mastodon/ids.ts': 'ids and numbers, for the loader',
  'reports/queries.ts': 'what was reported, for the command line',
  'rows.ts': 'rows of entries that a list has chosen',
  'search/queries.ts': 'only public posts have words',
  'search/search-hashtags.ts': 'only public posts have hashtags',
  'suggestions/queries.ts': 'public posts, and those that mention the viewer',
  'timelines/facts-queries.ts': 'facts.ts has the rule itself',
  'timelines/home.ts': 'the viewer follows every owner',
  'timelines/memory/load.ts': 'memory has the rule itself',
};

test('a file whose SQL reads posts asks who may see them, or stands here with its reason', () => {
  const folder = new URL('../../src/network/', import.meta.url);
  const careless = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => {
    const text = path.endsWith('.ts') ? readFileSync(new URL(path, folder), 'utf8') : '';
    return /\}\.posts\b/.test(text) && !/\b(maySee|isMeantFor|isInside)\(/.test(text);
  });
  expect(careless.filter((path) => !(path in withoutRule))).toEqual([]);
});
