import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { checkFiles } from '../../../src/import/check-files.ts';
import { readFollows } from '../../../src/import/follows-file.ts';
import { readPosts } from '../../../src/import/posts-file.ts';
import type { PostsFormat } from '../../../src/import/posts-format.ts';
import { handleOf } from '../../../src/import/users.ts';
import { tempDir } from '../../support/temp-dir.ts';

type Content = string | Uint8Array;

async function check(follows: Content, posts?: Content, options: { postsName?: string; postsFormat?: PostsFormat } = {}) {
  const folder = await tempDir('import');
  const paths = { follows: join(folder, 'follows'), posts: join(folder, options.postsName ?? 'posts') };
  await writeFile(paths.follows, follows);
  if (posts !== undefined) await writeFile(paths.posts, posts);
  const files = { ...paths, posts: posts === undefined ? undefined : paths.posts, postsFormat: options.postsFormat };
  return checkFiles(files, { signal: new AbortController().signal, count: () => undefined });
}

/** Returns "follower followee" pairs, such as "u1 u2". */
async function followsIn(content: Content): Promise<string[]> {
  const found: string[] = [];
  for await (const batch of readFollows((await check(content)).follows!))
    found.push(...batch.map(({ follower, followee }) => `${handleOf(follower)} ${handleOf(followee)}`));
  return found;
}

const adaAndBruno = 'ada,bruno\nbruno,ada\n';

/** Returns the texts, as "author: text" if the file has authors. */
async function postsIn(content: Content, options?: Parameters<typeof check>[2]): Promise<string[]> {
  const { posts } = await check(adaAndBruno, content, options);
  const found: string[] = [];
  for await (const batch of readPosts(posts!))
    found.push(...batch.map(({ text, author }) => (author === undefined ? text : `${handleOf(author)}: ${text}`)));
  return found;
}

describe('a follows file', () => {
  const three = ['u1 u2', 'u1 u3', 'u2 u3'];
  const [tabs, rows] = ['follower\tfollowee\n1\t2\n1\t3\n2\t3\n', '1,2\n1,3\n2,3\n'];

  it.each<[string, Content]>([
    ['tabs', tabs],
    ['commas', tabs.replaceAll('\t', ',')],
    ['semicolons', tabs.replaceAll('\t', ';')],
    ['no header', rows],
    ['spaces and no header, as in research data sets', `# Directed graph\n${rows.replaceAll(',', ' ')}`],
    ['capitals and words in the header', `Follower ID;Followee ID\n${rows.replaceAll(',', ';')}`],
    ['snake_case and camelCase column names', `follower_id,followeeId\n${rows}`],
    ['a title above the header', `Who follows whom,\n,\nfollower,followee\n${rows}`],
    ['Excel’s sep= line', `sep=;\n${tabs.replaceAll('\t', ';')}`],
    ['quotation marks', '"follower","followee"\r\n"1","2"\r\n"1","3"\r\n"2","3"\r\n'],
    ['swapped columns and an extra column', 'since,followee,follower\n2024,2,1\n2024,3,1\n2025,3,2\n'],
    ['a followee column named user', 'user,follower\n2,1\n3,1\n3,2\n'],
    ['blank rows, rows of separators, spaces', 'follower,followee\n\n1, 2\n , \n1 ,3\n2,3\n\n,\n'],
    ['an empty column at the end', 'follower,followee,\n1,2,\n1,3,\n2,3,\n'],
    ['concatenated parts, each with a header', `follower,followee\n1,2\n\uFEFFfollower,followee\n1,3\n2,3\n`],
    ['ids written as floats', '1.0,2.0\n1.0,3.0\n2.0,3.0\n'],
    ['concatenated parts without a newline between them', `\uFEFFfollower,followee\n1,2\uFEFFfollower,followee\n1,3\n2,3`],
    ["networkx's edges", '#made by a script\n1 2 {}\n1 3 {}\n2 3 {}\n'],
    ["networkx's edges with their weights", "1 2 {'weight': 1}\n1 3 {'weight': 2}\n2 3 {'weight': 7}\n"],
    ['KONECT comment lines', '% asym unweighted\n% 3 3 3\n1 2\n1 3\n2 3\n'],
    ['spaces below a header', 'follower followee weight\n1 2 0.5\n1 3 NA\n2 3 1\n'],
    ["R's row names, which the header lacks", '"follower" "followee"\n"1" 1 2\n"2" 1 3\n"3" 2 3\n'],
    ["R's row names and tabs", '"follower"\t"followee"\n"1"\t1\t2\n"2"\t1\t3\n"5"\t2\t3\n'],
    ['a pandas index, and missing values in an extra column', ',follower,followee,since\n0,1,2,\n1,1,3,NaN\n2,2,3,2024\n'],
    ['space-aligned columns', '   follower  followee\n0         1         2\n1         1         3\n2         2         3\n'],
    ['a second header in capitals', 'follower,followee\n1,2\nFollower,Followee\n1,3\n2,3\n'],
    ['many comments, including between rows', `${'# a note\n'.repeat(25)}1 2\n# part two\n1 3\n2 3\n`],
    ['numbers as NumPy and R write them', '1.000000000000000000e+00 2.000000000000000000e+00\n1e+00 3\n2 3\n'],
    ['Markdown', '| follower | followee |\n| --- | --- |\n| 1 | 2 |\n| 1 | 3 |\n| 2 | 3 |\n'],
    ['a JSON array', '[{"follower":1,"followee":2.0},{"follower":1,"followee":3},\n{"follower":2,"followee":3,"since":null}]'],
    ['JSON Lines', '{"follower":"1","followee":2}\n{"follower":1,"followee":3}\n\uFEFF{"follower":2,"followee":3}\n'],
    ['a byte-order mark', `\uFEFF${tabs}`],
    ['CR line endings', tabs.replaceAll('\n', '\r')],
    ['Unicode Text from Excel', Buffer.from(`\uFEFF${tabs.replaceAll('\n', '\r\n')}`, 'utf16le')],
    ['gzip', gzipSync(rows)],
  ])('may have %s', async (_, content) => {
    expect(await followsIn(content)).toEqual(three);
  });

  it('distinguishes consecutive ids of 18 or 19 digits', async () => {
    expect(await followsIn('900000000000000001,900000000000000002\n1234567890123456788,1234567890123456789\n')).toEqual([
      'u900000000000000001 u900000000000000002',
      'u1234567890123456788 u1234567890123456789',
    ]);
  });

  it('may have handles instead of numbers', async () => {
    expect(await followsIn('follower,followee\n@Ada,bruno_7\nbruno_7,ADA\nada,2001\n')).toEqual(['ada bruno_7', 'bruno_7 ada', 'ada 2001']);
    expect(await followsIn('ada\tbruno\nbruno\tada\n')).toEqual(['ada bruno', 'bruno ada']);
    expect(await followsIn('follower,followee\nada,bruno\nfollower,followee\nbruno,ada\n')).toEqual(['ada bruno', 'bruno ada']);
  });

  it('lists the users in file order, with their follower counts', async () => {
    const { userIndex } = await check('follower\tfollowee\n5\t0\n7\t5\n9\t5\n');
    expect(userIndex).toMatchObject({ users: [5, 0, 7, 9], follows: 3 });
    expect([...userIndex.followers]).toEqual([2, 1, 0, 0]);
  });

  it.each([
    ['', /follows: is empty/],
    ['user,friend\nada,bruno\n', /:1: "user,friend" is neither two users nor a header that says who follows whom/],
    ['abonnent;konto\n1;2\n', /:1: "abonnent;konto" is neither/],
    ['user_id,following\n1,350\n', /:1: "user_id,following" is neither/],
    ['My followers\n\n1,2\n', /:1: "My followers" is neither/],
    ['1,2,3\n', /:1: "1,2,3" is neither/],
    ['1,2\nfollower,followee\n3,4\n', /:1: a follow appears above the header/],
    ['follower\tfollowee\n1\t2\n1 2\n', /:3: expected a whole number without leading zeros, but found "1 2"/],
    ['follower\tfollowee\n1\t2\n-1\t2\n', /:3: expected a whole number .* but found "-1"/],
    ['follower\tfollowee\n01\t2\n', /:2: expected a whole number without leading zeros, but found "01"/],
    ['follower\tfollowee\n1\t2\t3\n', /:2: expected 2 cells in this row, but found 3/],
    ['follower\tfollowee\n1\t2\n1\t\n', /:3: expected a user, but the cell is empty/],
    ['follower\tfollowee\n3\t3\n', /:2: 3 cannot follow themselves/],
    ['ada,bruno\nada,Ada\n', /:2: ada cannot follow themselves/],
    ['follower,followee\nada,ben\nfollowee,follower\nada,eve\n', /:3: a second header has the columns in a different order/],
    ['"V1","V2"\nvera,ben\n', /:1: .*: name its columns "follower" and "followee"/],
    ['src,dst\nada,ben\n', /:1: .*: name its columns "follower" and "followee"/],
    ['ada,ben\nada,undefined\n', /:2: "undefined" is a placeholder for a missing value/],
    ['ada,ben\n#REF!,ben\n', /:2: "#REF!" is not a valid handle/],
    ['1,2\n1,1.23457e+06\n', /:2: a spreadsheet has rounded/],
    ['digraph {\na -> b\n}\n', /this graph format is not supported/],
    ['%%MatrixMarket matrix coordinate pattern general\n3 3 1\n1 2\n', /this graph format is not supported/],
    ['1,2\n1,NaN\n', /:2: "NaN" is a placeholder for a missing value: remove the rows that have no user$/],
    ['ada,ben\nada,None\n', /:2: "None" is a placeholder for a missing value: .*, or write "@None" if it is a handle/],
    ['follower\tfollowee\nada\t\\N\n', /:2: "\\\\N" is a placeholder for a missing value/],
    ['1 2 7\n1 3 4\n', /:1: "1 2 7" is neither .*: add a header line with the same separator, such as follower, followee, column3 if/],
    ['ada ben carla\nben\n', /:1: "ada ben carla" is neither two users/],
    ['Account address,Show boosts,Languages\nada@town.example,true,\n', /add --author HANDLE/],
    ['source,target,weight\nada,ben,1\n', /:1: "source,target,weight" is neither .*: name its columns "follower" and "followee"/],
    ['<?xml version="1.0"?>\n<graphml/>\n', /follows: is HTML or XML, not plain text: save its rows as CSV/],
    ['graph [\n  directed 1\n', /:1: this graph format is not supported: save its edges as CSV/],
    ['{"nodes": [{"id": 1}], "links": []}', /this JSON does not say who follows whom/],
    ['ada,bruno\nada,Carla Costa\n', /:2: "Carla Costa" is not a valid handle: use 1 to 30 characters from a-z, 0-9 and _/],
    ['"1","2"\n"1","\n3"\n"1","2" 3\n', /:4: unbalanced quotation marks/],
    ['follower,followee\n1,2\n"1,3\n2,3\n', /:3: a quoted cell starts here but is never closed/],
    ['follower,followee\n1.23457E+17,1\n', /:2: a spreadsheet has rounded this number: "1.23457E\+17"/],
    ['123456789012345000,123456789012346000\n', /the long ids, such as 123456789012345000: they all end in zeros/],
  ])('rejects %j', async (content, message) => {
    await expect(check(content)).rejects.toThrow(message);
  });
});

describe('a posts file', () => {
  it('has one post per line, taken literally', async () => {
    const lines = ['Hello, world', ' "To be" or not', 'tab\tbed', 'She said "hi"', '"open', '#text'];
    expect(await postsIn(lines.join('\n'))).toEqual(lines);
    expect(await postsIn(`one\n\n  \ntwo\n`)).toEqual(['one', 'two']);
    expect(await postsIn('one\rtwo\rthree')).toEqual(['one', 'two', 'three']);
    expect(await postsIn('')).toEqual([]);
  });

  const texts = ['Coffee, then code', 'She said "never again"', 'Two\nlines', 'Late; again'];
  const cells = texts.map((text) => `"${text.replaceAll('"', '""')}"`);

  it.each<[string, string, string?]>([
    ['a header', `Text\n${cells.join('\n')}\n`],
    ['a title above the header', `My posts\n\ntext\n${cells.join('\n')}\n`],
    ['no header', `${cells.join('\n')}\n`],
    ['unused columns', `id;Post;likes\n${cells.map((cell, index) => `${index};${cell};0`).join('\n')}\n`],
  ])('may be a table with %s', async (_, content) => {
    expect(await postsIn(content)).toEqual(texts);
    expect(await postsIn(content.replace(/\n(?!lines)/g, '\r\n'))).toEqual(texts);
  });

  it('may have authors, including users who are not in the follows file', async () => {
    const content = 'created_at,user_id,username,text\n2026-01-05,7,Ada,"Hi, all"\n2026-01-05,8,@carla,Hi @ada\n';
    expect(await postsIn(content)).toEqual(['ada: Hi, all', 'carla: Hi @ada']);
    expect((await check(adaAndBruno, content)).newcomers).toEqual(['carla']);
  });

  it('uses a Name column for the authors only if there is no username column', async () => {
    expect(await postsIn('Name,Message\nAda,one\n')).toEqual(['ada: one']);
    expect(await postsIn('Name,Message,Username\nAda L.,one,ada\n')).toEqual(['ada: one']);
  });

  it.each([
    ['lines', '{"author":"Ada","text":"Hi, all","likes":0}\n{"author":"ben","text":"Two\\nlines"}\n'],
    ['an array from pandas', '[{"text":"Hi, all","author":"ada"},{"text":"Two\\nlines","author":"ben"}]'],
    [
      "JSON Lines from Twitter's API",
      '{"id":1626922779105759235,"id_str":"1626922779105759235","full_text":"Hi, all","user":{"id":17,"name":"Ada L.","screen_name":"Ada"}}\n' +
        '{"id":1626922779105759236,"full_text":"Two\\nlines","user":{"id":18,"name":"Ben","screen_name":"ben"}}\n',
    ],
    [
      "an array from Mastodon's API",
      '[{"id":"1","content":"<p>Hi, all</p>","account":{"username":"ada"}},{"id":"2","content":"<p>Two<br>lines</p>","account":{"username":"ben"}}]',
    ],
  ])('may be JSON: %s', async (_, content) => {
    expect(await postsIn(content)).toEqual(['ada: Hi, all', 'ben: Two\nlines']);
  });

  it('has its HTML entities decoded only if a table escapes every "&", as Twitter does', async () => {
    expect(await postsIn('text,author\nFish &amp; chips &gt; all,ada\n')).toEqual(['ada: Fish & chips > all']);
    const typed = ['Write &amp; for it in HTML', 'a & b'];
    expect(await postsIn(`text\n${typed.join('\n')}\n`)).toEqual(typed);
    // A plain text file is always taken literally.
    expect(await postsIn('Fish &amp; chips\n')).toEqual(['Fish &amp; chips']);
  });

  it('has the byte-order marks and repeated headers of concatenated files removed', async () => {
    expect(await postsIn('one\n\uFEFFtwo\n\uFEFF\uFEFFthree')).toEqual(['one', 'two', 'three']);
    expect(await postsIn('\uFEFFone\uFEFFtwo\n')).toEqual(['one', 'two']);
    expect(await postsIn('\uFEFFauthor,text\r\nada,one\r\n\uFEFFauthor,text\r\nben,two\r\n')).toEqual(['ada: one', 'ben: two']);
  });

  it.each(['tweet_id,user,tweet', 'post_id,author,content', 'Tweet Id,Username,rawContent'])(
    'does not mistake the id column for the text in %s',
    async (header) => {
      expect(await postsIn(`${header}\n17,ada,one\n`)).toEqual(['ada: one']);
    },
  );

  it('uses the full text of a tweet that the streaming API truncated', async () => {
    expect(await postsIn('{"text":"Low ti…","extended_tweet":{"full_text":"Low tide"}}')).toEqual(['Low tide']);
  });

  it('is rejected if it looks like code, unless the format is given explicitly', async () => {
    await expect(postsIn('- text: one\n', { postsName: 'posts.yaml' })).rejects.toThrow('code or markup');
    expect(await postsIn('- text: one\n', { postsName: 'posts.yaml', postsFormat: 'lines' })).toEqual(['- text: one']);
  });

  it('is rejected if it has only an author column', async () => {
    await expect(postsIn('author\r\nada\r\nben\r\n', { postsName: 'posts.csv' })).rejects.toThrow(
      /:1: has only the column "author": put the posts in/,
    );
  });

  it('needs an explicit format if its quotation marks are ambiguous', async () => {
    const content = 'Good morning\n"Coffee, then code"\n';
    await expect(postsIn(content)).rejects.toThrow(/posts:2: the post is in quotation marks: pass --posts-format table if .* lines if/);
    expect(await postsIn(content, { postsFormat: 'table' })).toEqual(['Good morning', 'Coffee, then code']);
    expect(await postsIn(content, { postsFormat: 'lines' })).toEqual(['Good morning', '"Coffee, then code"']);
    expect(await postsIn(content, { postsName: 'posts.csv' })).toEqual(['Good morning', 'Coffee, then code']);
  });

  it.each([
    ['ada,Hello\nbruno,Hi\n', /:1: this looks like 2 columns without a recognized header: name the post column/],
    ['1\tHello\n2\tHi\n', /:1: this looks like 2 columns/],
    [
      'author,text\nada,Hello, world\n',
      /:2: the row has 3 cells instead of 2: put quotation marks around any text that contains the separator/,
    ],
    ['tweet_id,user,words\n1,ada,one\n', /:1: the header has no column for the posts/],
    ['author,text\nada,one\ntext,author\ntwo,ben\n', /:3: a second header has the columns in a different order/],
    ['[{"content":"<p>psst</p>","visibility":"direct"}]', /:1: the visibility "direct" is not supported/],
    ["{'author': 'ada', 'text': 'one'}\n", /code or markup/],
    ['\uFEFF<?xml version="1.0"?>\n<rss/>\n', /code or markup/],
    ['"author" "text"\n"ada" "say \\"hi\\" now"\n', /:2: unbalanced quotation marks.*in R: write.csv/],
    ['author,text\nada,NaN\n', /:2: "NaN" is a placeholder for a missing text: remove the rows that have no text/],
    [
      '[{"author":"ada","name":"x"}]',
      /this JSON has no posts: expected a list of .*\. To import each line literally, pass --posts-format lines/,
    ],
    ['// exported today\n[\n  {\n    "text": "one"\n  }\n]\n', /:2: JSON starts here, after other text: remove the lines above it/],
    ['{"text":"one"}\n{"text":\n', /:\d: the JSON is damaged/],
    ['<!DOCTYPE html>\n<p>one</p>\n', /is HTML or XML/],
    ['author,text\nada,\n', /:2: the post has no visible characters/],
    ['author,text\nCarla Costa,Hi\n', /:2: "Carla Costa" is not a valid handle/],
    ['author,text\n17,Hi\n', /none of the authors is in the follows file/],
    ['fine\n\u200B\n', /:2: the post has no visible characters/],
    ['fine\na\0b\n', /:2: the post contains a NUL character/],
  ])('rejects %j', async (content, message) => {
    await expect(postsIn(content)).rejects.toThrow(message);
  });
});
