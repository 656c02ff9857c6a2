import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { parseImportArguments } from '../../../src/operations/import/operation.ts';
import { checkFiles, type ImportFiles } from '../../../src/import/check-files.ts';
import { parseDateCell } from '../../../src/import/columns/dates.ts';
import { createPublicationMark } from '../../../src/import/columns/publication-dates.ts';
import { readPosts } from '../../../src/import/posts-file.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { findMark } from '../../../src/text/row-marks.ts';
import { outbox, statusUrl, tweet, twitterFile, writeFolder, type Files } from '../../support/archives.ts';

/** The option that names a file is that file's name, up to the dot. */
async function check(files: Files, options: ImportFiles = {}) {
  const folder = await writeFolder(files);
  const paths = Object.fromEntries(Object.keys(files).map((name) => [name.split(/[./]/)[0]!, join(folder, name.split('/')[0]!)]));
  const checked = await checkFiles({ ...options, ...paths }, { signal: new AbortController().signal, count: () => undefined });
  const posts = [];
  if (checked.posts) for await (const batch of readPosts(checked.posts)) posts.push(...batch);
  return { ...checked, posts, texts: posts.map(({ text }) => text), ignored: checked.ignored.flatMap(({ names }) => names) };
}

const reviews = `id,author,text,created_at,is_private,deleted_at,data,repost_of
p1,maria,private,2019-03-04T10:00:00Z,true,,"{""stars"":5}",
p2,maria,,2019-03-05T10:00:00Z,false,2020-01-01T00:00:00Z,,
p3,maria,public,2019-03-06T10:00:00Z,false,NULL,,
p4,ben,RT private,2019-03-07T10:00:00Z,false,,,p1
`;

describe('a table of posts', () => {
  test('loses its private and deleted rows and their reposts, and names the columns that are ignored', async () => {
    const { posts, ignored, leftOut, newcomers } = await check({ 'posts.csv': reviews }, { dateColumn: 'none' });
    expect(posts.map(({ id, author, text, time }) => [id, author, text, time])).toEqual([['p3', 'maria', 'public', undefined]]);
    expect([ignored, leftOut.map(({ item }) => item), newcomers]).toEqual([['created_at', 'data'], ['p1', 'p2', 'p4'], ['maria']]);
  });

  test.for([undefined, 'Created At'])('keeps its dates, with the date column %s', async (dateColumn) => {
    const { posts, ignored } = await check({ 'posts.csv': reviews }, { dateColumn });
    expect([posts[0]!.time, ignored]).toEqual([Date.UTC(2019, 2, 6, 10), ['data']]);
    await expect(check({ 'posts.csv': reviews }, { dateColumn: 'when' })).rejects.toThrow('has no column "when"');
  });

  test('stops at a date that it cannot read, and names the ways forward', async () => {
    await expect(check({ 'posts.csv': 'author,text,date\nada,one,03/04/2019\n' })).rejects.toThrow(
      /:2: "03\/04\/2019" is not a date.*--date-column none/,
    );
  });

  test.for(['is_private', 'protected', 'followers_only', 'deleted'])('stops at an empty %s beside true and false', async (column) => {
    const files = { 'posts.csv': `author,text,${column}\nada,one,true\nben,two,false\ncy,three,\n` };
    await expect(check(files)).rejects.toThrow(`--keep-values "${column}="`);
    expect((await check(files, parseImportArguments({ keepValues: `${column}=` }))).texts).toContain('three');
  });

  test('stops at an unclear mark, unless its column is to be ignored', async () => {
    const files = { 'posts.csv': 'author,text,privacy\nada,one,public\nada,two,2\n' };
    await expect(check(files)).rejects.toThrow(/posts.csv:3: the column "privacy" .* --ignore-columns "privacy"/);
    expect(await check(files, { ignoreColumns: ['Privacy'] })).toMatchObject({ texts: ['one', 'two'], ignored: ['privacy'] });
  });

  test('stops at an unknown status, until the operator says what it means', async () => {
    const files = { 'posts.csv': 'author,text,status\nada,one,published\nada,two,deleted_by_user\nada,three,1\nada,four,draft\n' };
    const choose = (options: Record<string, string>) => check(files, parseImportArguments(options));
    await expect(check(files)).rejects.toThrow(/posts.csv:3: the column "status" .* --skip-values "status=deleted_by_user"/);
    await expect(choose({ skipValues: 'status=deleted_by_user' })).rejects.toThrow('posts.csv:4:');
    expect((await choose({ skipValues: 'Status=Deleted_by_user', keepValues: 'status=1' })).texts).toEqual(['one', 'three']);
    await expect(choose({ skipValues: 'statsu=1' })).rejects.toThrow('no column "statsu"');
  });

  test('skips a chosen value in any column', async () => {
    const files = { 'posts.csv': 'author,text,visibility,board\nada,one,public,1\nada,two,direct,1\nada,three,public,7\n' };
    expect((await check(files, parseImportArguments({ skipValues: 'visibility=direct,board=7' }))).texts).toEqual(['one']);
  });

  test('names a column such as "type" as ignored, unless a value in it excludes a row', async () => {
    const table = (value: string) => check({ 'posts.csv': `author,text,type,state\nada,one,review,CA\nada,two,${value},New York\n` });
    expect(await table('recipe')).toMatchObject({ texts: ['one', 'two'], ignored: ['type', 'state'] });
    expect(await table('private')).toMatchObject({ texts: ['one'], ignored: ['state'] });
    await expect(table('for_friends')).rejects.toThrow('the column "type"');
  });

  test.for([
    { visibility: ['friends'] },
    { visibility: 'None' },
    { followers_only: true },
    { recipient_id: 7 },
    { to: ['https://social.example/users/ben'] },
  ])('stops at a late record with %j', async (fields) => {
    const records = [...Array.from({ length: 30 }, () => ({ author: 'ada', text: 'Hello' })), { author: 'ada', text: 'Psst', ...fields }];
    await expect(check({ 'posts.json': JSON.stringify(records) })).rejects.toThrow(/is unclear|is not supported/);
  });

  test.for(['channel_id', 'groupId', 'to', 'community'])(
    'stops at a row with a %s, unless that column is to be ignored',
    async (column) => {
      const files = { 'posts.csv': `author,text,${column}\nada,one,\nada,two,staff\n` };
      await expect(check(files)).rejects.toThrow(`--ignore-columns "${column}"`);
      expect((await check(files, { ignoreColumns: [column] })).texts).toEqual(['one', 'two']);
      expect((await check({ 'follows.csv': `follower,followee,${column}\nada,ben,staff\n` })).userIndex.follows).toBe(1);
    },
  );

  test('takes the narrower of two visibilities', async () => {
    const table = (value: string) => check({ 'posts.csv': `author,text,visibility,Visibility\nada,one,public,${value}\n` });
    expect((await table('followers')).posts[0]!.details).toEqual({ visibility: 'followers' });
    await expect(table('direct')).rejects.toThrow('is not supported');
  });

  test('stops at an empty visibility of an author whom it makes private, until the operator says what that means', async () => {
    const files = { 'posts.csv': 'author,text,visibility\nada,one,\nben,two,\nada,three,followers\n' };
    await expect(check(files)).rejects.toThrow(/a row of "ada".*--keep-values "visibility="/);
    expect((await check(files, parseImportArguments({ keepValues: 'visibility=' }))).texts).toEqual(['one', 'two', 'three']);
    expect((await check(files, parseImportArguments({ skipValues: 'visibility=' }))).texts).toEqual(['three']);
    for (const table of ['visibility\nben,one,\nada,two,followers', 'followers_only\nada,one,\nada,two,true'])
      expect((await check({ 'posts.csv': `author,text,${table}\n` })).texts).toEqual(['one', 'two']);
  });

  test('makes a post followers-only if any of its columns says so', async () => {
    const { posts } = await check({ 'posts.csv': 'author,text,protected,user.protected\nada,one,false,true\n' });
    expect(posts[0]!.details).toEqual({ visibility: 'followers' });
  });

  test('does not publish a reply in a private thread by default, or the repost of a followers-only post', async () => {
    const rows = [
      '1,private,,,private,',
      '2,inherits,1,,,',
      '3,deeper,2,,,',
      '4,own,1,,public,',
      '5,deleted,,,deleted,',
      '6,stays,5,,,public',
    ];
    rows.push('7,followers,,,,followers', '8,inherits,7,,,', '9,own,7,,,public', '10,RT followers,,7,,');
    const table = `id,text,in_reply_to,repost_of,status,visibility\n${rows.join('\n')}\n`;
    const { posts } = await check({ 'posts.csv': table }, parseImportArguments({ author: 'ada', keepValues: 'status=' }));
    expect(posts.map(({ id }) => id)).toEqual(['4', '6', '7', '9']);
  });

  test('takes its dates from a column that also marks rows, and skips what is unpublished or scheduled', async () => {
    const files = { 'posts.csv': 'author,text,published_at\nada,one,2019-03-04\nada,draft,\nada,scheduled,2999-01-01\n' };
    expect((await check(files)).posts).toMatchObject([{ time: Date.UTC(2019, 2, 4) }]);
  });

  test('has marks and other fields that only a late JSON record contains', async () => {
    const records = Array.from({ length: 30 }, (_, at) => ({ author: 'ada', text: `Post ${at}`, deletedAt: null }));
    const late = { author: 'ada', text: 'Deleted', deletedAt: '2020-01-01', tags: ['a'] };
    const { texts, ignored } = await check({ 'posts.json': JSON.stringify([...records, late]) });
    expect([texts.length, ignored]).toEqual([30, ['tags']]);
  });
});

test('follows and reactions that were undone or are pending are skipped', async () => {
  const { userIndex, reactionCount, ignored } = await check({
    'follows.csv': 'follower,followee,status,since\nada,ben,accepted,2019\ncy,ben,pending,2020\n',
    'posts.csv': 'id,author,text\n1,ben,Hello\n',
    'reactions.csv': 'user,post,deleted,emoji\nada,1,0,x\ncy,1,1,x\n',
  });
  expect([userIndex.users, reactionCount, ignored]).toEqual([['ada', 'ben'], 1, ['since', 'emoji']]);
});

test('an archive names the fields and files that are ignored', async () => {
  const notes = outbox('ada', { content: 'One', data: { stars: 5 } }, { content: 'Two', deleted: '2023-02-01T00:00:00Z' });
  const { texts, ignored } = await check({ 'posts/outbox.json': notes, 'posts/scheduled_posts.json': '[]', 'posts/index.html': '' });
  expect([texts, ignored]).toEqual([['One'], ['data', 'scheduled_posts.json']]);
});

test('an outbox loses what was deleted, or is for a channel, one server or nobody', async () => {
  const restricted = [{ to: ['https://social.example/channels/1'] }, { to: undefined }, { localOnly: true }, { directMessage: true }, {}];
  const { orderedItems } = JSON.parse(outbox('ada', { content: 'One' }, ...restricted.map((note) => ({ content: 'Psst', ...note }))));
  orderedItems.push({ type: 'Delete', object: { type: 'Tombstone', id: statusUrl('ada', 6) } });
  expect((await check({ 'posts/outbox.json': JSON.stringify({ orderedItems }) })).texts).toEqual(['One']);
});

test('notes in a channel are skipped', async () => {
  const note = { createdAt: '2023-01-01T00:00:00Z', renoteId: null, visibility: 'public' };
  const notes = [{ channelId: null }, { channelId: '9x' }, { channel: { id: '9x' } }].map((more, at) => ({
    ...note,
    id: `n${at}`,
    text: `Note ${at}`,
    ...more,
  }));
  expect((await check({ 'posts.json': JSON.stringify(notes) }, parseImportArguments({ author: 'ada' }))).texts).toEqual(['Note 0']);
});

test('tweets that were deleted or in a Community are skipped, whichever file has them', async () => {
  const author = parseImportArguments({ author: 'ada' });
  const others = [tweet(2, 'Psst', { community_id_str: '9' }), tweet(3, 'Psst', { in_reply_to_status_id_str: '2' })];
  const tweets = twitterFile(tweet(1, 'One'), ...others, tweet(4, 'Psst', { deleted_at: '2023' }));
  expect((await check({ 'posts/tweets.js': tweets }, author)).texts).toEqual(['One']);
  for (const kind of ['deleted_tweets', 'community_tweet', 'twitter_circle_tweet'])
    expect((await check({ 'posts.js': twitterFile(tweet(1, 'Psst')).replace('records', kind) }, author)).texts, kind).toEqual([]);
});

test.for([
  ['isPrivate', 'FALSE', 'keep'],
  ['is_private', 'maybe', 'unclear'],
  ['Publish?', 'no', 'skip'],
  ['Public (Y/N)', 'N', 'skip'],
  ['Privat', 'WAHR', 'unclear'],
  ['do_not_publish', '1', 'skip'],
  ['public', '0', 'skip'],
  ['public', '', 'unclear'],
  ['published_at', '', 'skip'],
  ['deleted_at', '0000-00-00 00:00:00', 'keep'],
  ['deleted_at', '0001-01-01T00:00:00Z', 'unclear'],
  ['audience', 'Only me', 'skip'],
  ['audience', 'friends', 'unclear'],
  ['hidden_from_feed', 'true', 'unclear'],
  ['state', 'CA', 'keep'],
  ['state', 'Flagged', 'unclear'],
  ['state', '2', 'unclear'],
  ['status', 'Published', 'keep'],
  ['status', '0', 'unclear'],
  ['status', 'pending_review', 'unclear'],
  ['post_status', 'auto-draft', 'skip'],
  ['post_password', 'sesame', 'unclear'],
  ['comment_approved', '0', 'skip'],
  ['scope', 'private', 'skip'],
  ['whisper', 'true', 'skip'],
  ['is_internal', '1', 'skip'],
  ['staffOnly', 'yes', 'skip'],
  ['internal_id', '7', undefined],
  ['scope', 'team', 'unclear'],
  ['public_metrics.like_count', '3', undefined],
  ['quoted_status.user.protected', 'true', undefined],
] as const)('the column %s with the value "%s": %s', ([column, value, verdict]) => {
  expect(findMark(column)?.(value)).toBe(verdict);
});

test('reads only dates that are unambiguous and past', () => {
  const time = Date.UTC(2019, 2, 4, 10);
  for (const cell of ['2019-03-04 10:00', '2019-03-04 11:00:00+01', '1551693600', '1551693600000', 'Mon Mar 04 10:00:00 +0000 2019'])
    expect(parseDateCell(cell, time), cell).toBe(time);
  for (const cell of ['', '03/04/2019', '2019-02-30', '2019-03-05', '43528']) expect(parseDateCell(cell, time), cell).toBeTypeOf('string');
});

describe('a file with a private row', () => {
  const read = (content: string, options: Record<string, string> = {}) =>
    check({ 'follows.csv': 'ann,cho\n', 'posts.txt': content }, parseImportArguments({ dateColumn: 'none', ...options }));
  const rows = '1,ann,First light,false\n2,ben,Taken down,false,2020-01-01\n3,cho,For my eyes only,true\n';
  const table = `id,author,text,is_private,deleted_at\n${rows}`;
  const record = '{"text":"For my eyes only","private":true}\n';

  test.for(
    Object.entries({
      'short rows': table,
      'trimmed tabs': table.replaceAll(',', '\t'),
      'spaces after its commas': table.replaceAll(',', ', '),
      'a title that is a column name': `Posts\n\n${table}`,
      'the row count of psql': `${table.replaceAll(',', ' | ')}(3 rows)\n`,
      'a padded title': `Posts,,,,\n${table}`,
      'a title with a comma': `Exported on May 1, 2024\n\n${table}`,
    }),
  )('is a table if it has %s', async ([, content]) => {
    expect((await read(content)).texts).toEqual(['First light']);
  });

  test.for<[string, string, string]>([
    ...[':', '^', ' ', '   ', '\u0001', '，', ' │ '].map((separator): [string, string, string] => [
      `the separator ${JSON.stringify(separator)}`,
      table.replaceAll(',', separator),
      ':1: this looks like the header',
    ]),
    ['a long preamble', `${'A note\n'.repeat(30)}${table}`, ':31: this looks like the header'],
    ['rows above the header', `${rows}${table}`, ':4: this looks like the header'],
    ['an unknown text column', table.replace('text', 'caption'), ':1: this looks like the header'],
    ['whole lines in quotation marks', table.replaceAll(/.+/g, '"$&"'), ':1: this looks like the header'],
    ['no header', rows, '5 columns without a recognized header'],
    ['a German header', 'Nr;Inhalt;privat\n1;Guten Morgen\n2;Nur für mich;ja\n', '3 columns without'],
    ['a padded title and no header', `Posts,,,\n${rows}`, '5 columns without'],
    ['an unnamed last column', 'id,text\n1,First light,false\n2,For my eyes only,true\n', '3 cells instead of 2'],
    ['a second table', 'author,text,likes\nann,Hi,1\nauthor,text,private\ncho,Secret,1\n', ':3: a second header'],
    ['a line break outside quotation marks', 'text,is_private\nFor my\neyes only,true\n', 'no value for "is_private"'],
    ['a comma outside quotation marks', 'text,lang,private,note\nFor me,only,,true,\n', 'no value for "private"'],
    ['a repost above it', 'id,text,private,repost_of\nb,RT Secret,false,a\na,Secret,true,\n', 'post a appears after'],
    ['a reply above it', 'id,text,private,reply_to\nb,Really?,,a\na,Secret,true,\n', 'post a appears after'],
    ['JSON without its beginning', record.slice(4), 'not valid JSON'],
    ['JSON in a log', `12:00 INFO ${record}`.repeat(2), 'not valid JSON'],
    ['JSON in strings', JSON.stringify(record), 'not valid JSON'],
    ['trimmed rows and an unknown text column', 'Entry,Private\nOne\nTwo\nSecret,yes\nThree\n', '2 columns without'],
    ['trimmed rows and no header', `${'Hello\n'.repeat(300)}Secret\tprivate\n`, ':301: "private" looks like a cell'],
    ['trimmed rows and a flag', 'One\n"Two\nlines"\n"Secret, this",TRUE\nThree\n', ':4: "TRUE" looks like a cell'],
    ['a row that deletes an earlier one', 'id,text,deleted\n2,Secret,0\n2,Secret,1\n', 'the id "2" disagree'],
    ['two audiences for a post', 'id,author,text,visibility\n2,ann,Psst,followers\n2,ann,Psst,public\n', 'the id "2" disagree'],
    ['a total below it', 'author,text,is_private\nann,Hi,0\nTotal: 1\n', ':3: the row ends before its author or its text'],
    ['front matter', '---\ntitle: Plan\ndraft: true\n---\nSecret\n', 'code or markup'],
    ['YAML', '- text: For my eyes only\n  private: true\n', 'looks like records'],
    ['SQL', "-- dump\nINSERT INTO posts VALUES (3, 'For my eyes only', 1);\n", 'code or markup'],
    ['XML', '<posts>\n<post private="1">For my eyes only</post>\n</posts>\n', 'code or markup'],
  ])('stops the import if it has %s', async ([, content, message]) => {
    await expect(read(content)).rejects.toThrow(message);
    await expect(read(content, { postsFormat: 'table' })).rejects.toThrow(message);
  });

  test.for([
    'author,text,is_private\nann,"Never,false\ncho,Secret,true\nben,It is 27",false',
    'author\ttext\tis_private\nann\t"Secret\ttrue\nben\tIt is 27"\tfalse',
    'text,deleted_at\n"Never\nWell, a secret,2020-01-01\nIt is 27"',
    'visibility,text\npublic,"Never\ndirect,A secret of 27"',
    'author,text,published_at\nann,"Never,2020-01-01\ncho,Secret,\nben,It is 27",2020-01-02',
    'text,published_at\n"Never,2020-01-01\nSecret\nIt is 27",2020-01-02',
    'author,text,channel_id\nann,"Never,\ncho,Secret,staff\nben,It is 27",',
    'author,text\nann,"Never\ncho,Hello\nben,It is 27"',
    'author,text,is_private,notes\ncho,Secret well, no,true',
    'author,text,\nann,Hello, world',
    'author,text,\nann,It costs 1,000 euros',
    'author,text,lang,\nann,Hello, world,en',
  ])('stops the import until the operator confirms the quoting of %j', async (content) => {
    await expect(read(content)).rejects.toThrow(/:2: .*quotation marks.*--posts-format table/);
    expect((await read(content, { postsFormat: 'table' })).texts).toHaveLength(1);
  });

  test.for([
    ['text,\nHi,\nSecret,private', 'number 2=private'],
    ['author,text,\nann,Hi\ncho,Secret,TRUE', 'number 3=TRUE'],
    ['text,\nHi,\nSecret,do not publish', 'number 2=do not publish'],
    ['text,\nHi,\nSecret,Don’t publish yet', 'number 2=Don’t publish yet'],
    ['text,status\nSecret,\nHi,public', 'status='],
    ['text,status\nSecret,\nHi,published', 'status='],
    ['text,published_at\nHi,25/12/2020\nSecret,TBD', 'published_at=TBD'],
    ['text,approved_at\nHi,2020-12-25\nSecret,not yet', 'approved_at=not yet'],
    ['text,publish_date\nHi,2020-12-25\nLater,12/25/2999\nSecret,', 'publish_date='],
  ] as const)('asks about %j, and follows the choice for %s', async ([content, pair]) => {
    await expect(read(content)).rejects.toThrow(`--skip-values "${pair}"`);
    expect((await read(content, { skipValues: pair })).texts).toEqual(['Hi']);
    expect((await read(content, { keepValues: pair })).texts).toContain('Secret');
  });

  test('asks about an empty status once the operator keeps another one', async () => {
    const content = 'text,status\nHi,sent\nSecret,\n';
    await expect(read(content, { keepValues: 'status=sent' })).rejects.toThrow('--skip-values "status="');
    expect((await read(content, { keepValues: 'status=sent', skipValues: 'status=' })).texts).toEqual(['Hi']);
    expect((await read(content, { keepValues: 'status=sent,status=' })).texts).toEqual(['Hi', 'Secret']);
  });

  test('reports an unnamed column if any row has a value in it', async () => {
    expect((await read('text,,\nOne,,\nTwo,,ask Ben first\n')).ignored).toEqual(['number 3']);
  });

  test('stops the import if its title could be the header of a single column', async () => {
    await expect(read(`Posts\n${rows}`)).rejects.toThrow('5 columns without');
  });

  test.for(['is_private', 'visibility', 'followers_only', 'draft', 'channel_id'])(
    'asks about a row that ends before %s',
    async (column) => {
      const content = `author,text,${column}\nann,Hello\n`;
      await expect(read(content)).rejects.toThrow(`:2: the row has 2 cells instead of 3, and no value for "${column}"`);
      expect((await read(content, { keepValues: `${column}=` })).texts).toEqual(['Hello']);
      expect((await read(content, { skipValues: `${column}=` })).texts).toEqual([]);
    },
  );
});

test.for([
  ['Text, call or write', 'Good morning'],
  ['Good morning', 'Text, post, repeat'],
  ['Post deleted', 'Status: pending', 'Private message', 'Private garden @user'],
  ['Well, well, well', 'Yes, please', 'No, thanks'],
  ['1,000 thanks', '2,500 steps today'],
  ['Storm warning | Harbor News', 'Ferry is late | Harbor News'],
  ['早上好,朋友们', '下雨了,带伞'],
  ['Note: bring boots', 'Update: it rains', 'https://example.org/?id=1&user=2'],
])('a plain list of posts can start with %j', async (lines) => {
  expect((await check({ 'posts.txt': lines.join('\n') }, parseImportArguments({ author: 'ann' }))).texts).toEqual(lines);
});

test.for<[string, string, string[]]>([
  ['empty columns and no header', 'Hello,,\n"Nice, really",,\n', ['Hello', 'Nice, really']],
  ['a status only for drafts', 'text,status\nHello,\nSecret,draft\n', ['Hello']],
  ['row numbers without a name', ',text\n0,One\n1,Two\n', ['One', 'Two']],
  ['repeated rows that agree', 'id,text,deleted\n1,Secret,1\n1,Secret,1\n2,Hello,0\n', ['Hello']],
  ['a space before a flag', 'text,private,likes\nOne,no,1\nTwo, no,7\n', ['One', 'Two']],
  ['a single inch mark', 'id\ttext\n1\tA 27" screen\n2\t"Two\nlines"\n', ['A 27" screen', 'Two\nlines']],
  ['a count after a number', 'text,likes,private,shares\nBest of 2020,150,0,1\n', ['Best of 2020']],
  ['a column that holds rows back', 'text,Don’t publish yet\nOne,\nTwo,\nSecret,TRUE\n', ['One', 'Two']],
  ['an HTML entity', 'One\nAt AT&amp;T\n', ['One', 'At AT&amp;T']],
  ['spaces between its cells', '"lang" "text"\n"en" "Good day\nto you"\n', ['Good day\nto you']],
  ['a quoted list of words', 'One\n"public,private,draft"\n', ['One', 'public,private,draft']],
  ...['Well, yes\nSad, true\nOh, no', 'eggs,milk\ntea,jam', '1,000 thanks\n\nto you'].map((text): [string, string, string[]] => [
    `the post ${JSON.stringify(text)}`,
    `text,is_private\n"${text}",false\n`,
    [text],
  ]),
])('a table may have %s', async ([, content, texts]) => {
  expect((await check({ 'posts.csv': content }, parseImportArguments({ author: 'ann' }))).texts).toEqual(texts);
});

test('a follow without a status is unclear if others are accepted', async () => {
  await expect(check({ 'follows.csv': 'follower,followee,status\nann,ben,accepted\ncho,ben,\n' })).rejects.toThrow(/:3: .*"status="/);
});

describe('a date of publication', () => {
  const now = Date.UTC(2024, 5, 15);

  test.for([
    ['keep', ['25/12/2020 10:00', '12/25/20 10:00 AM', '3.4.2024', '2024/6/1', '2020年12月25日', '20201225', '44190.5', '25-Dec-20']],
    ['keep', ['May 3, 2024', 'Fri, 25 Dec 2020 10:00:00 GMT', 'Fri Dec 25 10:00:00 UTC 2020', '25. Dezember 2020', 'true']],
    ['skip', ['25/12/2030 10:00', '12/25/30', '25.06.2024', 'July 3, 2024', '47842', '2030/1/1']],
    ['unclear', ['TBD', 'not yet', '-', 'Q3 2020', '03/11/2024', '99/99/2020', '0001-01-01T00:00:00Z']],
  ] as const)('means "%s" if it is one of %j', ([verdict, cells]) => {
    for (const cell of cells) expect(createPublicationMark(undefined, now, undefined)(cell), cell).toBe(verdict);
  });

  test('has its day and month in the same order as the rest of its column', async ({ onTestFinished }) => {
    const clock = vi.spyOn(systemClock, 'now').mockReturnValue(now);
    onTestFinished(() => clock.mockRestore());
    const read = (other: string) =>
      check({ 'posts.csv': `author,text,published_at\nann,One,03/11/2024\nann,Two,${other}\n` }, { dateColumn: 'none' });
    expect((await read('03/25/2024')).texts).toEqual(['One', 'Two']);
    expect((await read('25/03/2024')).texts).toEqual(['Two']);
  });
});

describe('a text that is too long', () => {
  const long = 'x'.repeat(501);
  const files = {
    'posts.csv': `id,author,text,date,followers_only,reply_to,repost_of
1,ann,${long},1470604422.0,true,,
2,ben,Reply,1470604423,,1,
3,ben,RT,1470604424,,,1
4,ben,Short,1470604425.25,,,`,
  };

  test('is skipped and reported, and still keeps its replies private', async () => {
    const { texts, leftOut } = await check(files, { dateColumn: 'none' });
    expect(texts).toEqual(['Short']);
    expect(leftOut.map(({ item, what }) => `${item}: ${what}`)).toEqual([
      '1: posts that are too long',
      '2: replies to private posts that have no audience of their own',
      '3: reposts of posts that are too long',
    ]);
    expect(await check({ 'posts.txt': `Short\n${long}` }, parseImportArguments({ author: 'ann' }))).toMatchObject({
      texts: ['Short'],
      leftOut: [{ item: 'line 2' }],
    });
  });

  test('is imported as history, whose seconds may have a decimal point', async () => {
    expect((await check(files, { dateColumn: 'date' })).posts).toMatchObject([
      { text: long, time: 1_470_604_422_000 },
      { time: 1_470_604_425_250 },
    ]);
  });
});

test.for([undefined, 'timestamp'])('tweets.csv may have ascending ids within a second, with the date column %s', async (dateColumn) => {
  const tweets = `tweet_id,in_reply_to_status_id,timestamp,text
40,21,2020-01-03 00:00:00 +0000,four
20,,2020-01-02 00:00:00 +0000,two
21,20,2020-01-02 00:00:00 +0000,three
9,,2020-01-01 00:00:00 +0000,one`;
  expect((await check({ 'posts.csv': tweets }, parseImportArguments({ author: 'ann', dateColumn }))).texts).toEqual([
    'one',
    'two',
    'three',
    'four',
  ]);
});

test('an id may be typed in full-width digits, and a file of JSON lines may be empty', async () => {
  expect((await check({ 'posts.csv': 'id,author,text,reply_to\n1,ann,one,\n2,ben,two,１\n' })).posts[1]!.replyTo).toBe('1');
  expect((await check({ 'posts.jsonl': '' })).posts).toEqual([]);
});
