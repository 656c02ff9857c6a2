import { describe, expect, test } from 'vitest';
import { publicCollection, type Document } from '../../../src/network/federation/protocol/document.ts';
import { writeSummary } from '../../../src/network/federation/protocol/vocabulary/content-warning.ts';
import { readNote } from '../../../src/network/federation/protocol/vocabulary/note.ts';
import { writeOptionName } from '../../../src/network/federation/protocol/vocabulary/poll-options.ts';
import { withAddressDomain } from '../../../src/network/federation/protocol/vocabulary/split-domain.ts';
import { htmlToText } from '../../../src/network/model/html/html-text.ts';
import { readRecordings } from '../../support/federation/recordings.ts';

const id = 'https://social.example/notes/1';

const read = (properties: Document) =>
  readNote(
    { id, type: 'Note', attributedTo: 'https://social.example/users/one', to: publicCollection, content: 'Text', ...properties },
    { origin: 'https://starling.example', followersUri: null, now: Date.UTC(2026, 11, 1) },
  )!;
const recorded = (text: string): Document =>
  (JSON.parse(readRecordings().find(({ body }) => body.includes(text))!.body) as { object: Document }).object;

describe('a content warning', () => {
  const typed = ['<spoilers>', 'age <eighteen, abuse', 'Re: <Dune> ending', 'a<b, maths', '<b>', 'this&nothing', '<!-- x', '<3 & AT&T'];

  test.for(typed)("is read from Mastodon's plain text: %s", (summary) => {
    expect(read({ summary }).details.contentWarning).toBe(summary);
  });

  test.for([
    ["Tom & Jerry's &lt;3 &lt;spoiler> a&lt;b", "Tom & Jerry's <3 <spoiler> a<b"],
    ['<p>Very <em>loud</em> &amp; fast</p>', 'Very loud & fast'],
    ['<p></p>', '<p></p>'],
    ['\u200b', '…'],
    [' ', undefined],
  ])('is read from HTML, and never lost: %s', ([summary, warning]) => {
    expect(read({ summary }).details.contentWarning).toBe(warning);
  });

  test('covers a sensitive article', () => {
    const article = read({ type: 'Article', name: 'Title', summary: 'Death', sensitive: true });
    expect(article).toMatchObject({ text: `Title\n\nText\n\n${id}`, details: { contentWarning: 'Death' } });
  });

  test.for([...typed, '&lt;', '<i>a</i>'])('is sent so that it is the same as plain text and as HTML: %s', (warning) => {
    const summary = writeSummary(warning);
    expect(summary.replaceAll('\u2060', '')).toBe(warning);
    expect(htmlToText(summary)).toBe(summary);
    expect(read({ summary }).details.contentWarning).toBe(warning);
  });
});

test("NodeBB's topics are complete, and its replies have no title", () => {
  expect(read(recorded('A feeder')).text).toMatch(/^Feeding birds b9yf\n\nSeeds are ~~bad~~ good\. .+\n\n- one\n- two\n\nA feeder \(http/);
  expect(read(recorded('Long b9yf')).text.length).toBeGreaterThan(600);
  expect(read(recorded('Thanks for that')).text).toBe('Thanks for that b9yf');
});

test('a title appears once', () => {
  expect(read({ name: 'Title' }).text).toBe('Title\n\nText');
  expect(read({ name: 'Title', content: '<h1>Title</h1>Text' }).text).toBe('Title\n\nText');
  expect(read({ type: 'Page', name: 'A & B', summary: 'A &amp; B', content: null }).text).toBe(`A & B\n\n${id}`);
  const note = read({ name: 'Title', summary: 'Title' });
  expect([note.text, note.details.contentWarning]).toEqual(['Title\n\nText', undefined]);
});

test('an event has its local time and its place', () => {
  const location = { name: 'Hall', address: { streetAddress: '1 Quay', addressLocality: 'Brest' } };
  const event = { type: 'Event', name: 'Count', startTime: '2027-05-01T16:00:00Z', endTime: '2027-05-01T18:00:00Z', location };
  expect(read({ ...event, timezone: 'Europe/Paris' }).text).toBe(
    `Count\n\n📅 2027-05-01 18:00 – 20:00 (Europe/Paris)\n📍 Hall, 1 Quay, Brest\n\nText\n\n${id}`,
  );
  expect(read({ type: 'Event', startTime: '2027-05-01T18:00:00-03:30', timezone: 'No/Where' }).text).toContain('18:00 (UTC-03:30)');
});

test("Mastodon's previewed link is neither an image nor repeated", () => {
  for (const [text, href] of [
    ['https://wiki.example/File:Starling.jpg', 'https://wiki.example/File:Starling.jpg'],
    ['https://wiki.example/Köln', 'https://wiki.example/K%C3%B6ln'],
  ]) {
    const note = read({ content: `<a href="${text}">${text}</a>`, attachment: [{ type: 'Link', href }] });
    expect([note.text, note.details.media]).toEqual([text, undefined]);
  }
});

test("a mention without a domain gets the domain of its author's address", () => {
  const content = '<a class="mention" href="https://social.example/@two">@two</a> @three@social.example.org';
  const note = read({ content, tag: { type: 'Mention', name: '@two', href: 'https://social.example/users/two' } });
  expect(withAddressDomain(note, 'one@example.org').text).toBe('@two@example.org @three@social.example.org');
});

test("GoToSocial's poll options are unescaped, and a vote names them as it expects", () => {
  const poll = recorded('poll 1r1hfalse');
  const { options } = read(poll).question!.poll;
  expect(options).toEqual(['Tea & milk', 'Coffee <3', 'Water']);
  const unescapeTwice = (name: string) => htmlToText(htmlToText(name));
  const votes = [...options, 'R&D'].map((option) => unescapeTwice(writeOptionName(option, poll['id'] as string)));
  expect(votes).toEqual(['Tea & milk', 'Coffee &lt;3', 'Water', 'R&amp;D']);
  expect(writeOptionName('Coffee <3', id)).toBe('Coffee <3');
});

test('a long run of combining marks is cut, even if control characters interrupt it', () => {
  const [marks, kept] = ['\u0301\u0323\u0001'.repeat(40), '\u0301\u0323'.repeat(16)];
  const note = read({ content: `a${marks} việt`, summary: `b${marks}` });
  expect([note.text, note.details.contentWarning]).toEqual([`a${kept} việt`, `b${kept}`]);
});
