import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { writeDomainList } from '../../../src/network/federation/stores/domains/csv.ts';
import { readDomainList } from '../../../src/text/domain-list.ts';

const rule = { domain: 'spam.example', severity: 'limit', rejectMedia: true, rejectReports: false, comment: 'spam, "lots"' } as const;
const header = '#domain,#severity,#reject_media,#reject_reports,#public_comment,#obfuscate';
const row = 'spam.example,silence,true,false,"spam, ""lots""",false';

test.for([
  ["Mastodon's export", `${header}\n${row}\n`],
  ['no header', row],
  ['other spellings below a title', `sep=,\nOur blocks\n#Domain,Severity,#Reject Media,rejectReports,Public comment\n${row}`],
  [
    'reordered columns without #',
    'severity,domain,private_comment,public_comment,reject_media\nsilence,spam.example,x,"spam, ""lots""",True',
  ],
  ["a spreadsheet's copy", `\ufeff${header.replaceAll(',', ';')}\r\n"Spam.Example";silence;TRUE;FALSE;"spam, ""lots""";FALSE\r\n;;;;;\r\n`],
])('reads a block list: %s', ([, text]) => {
  expect(readDomainList(text!, Papa)).toMatchObject({ rules: [rule], skipped: [] });
});

test('names the columns that it ignores, and honors or reports those that mark a row as deleted', () => {
  const read = (deleted: string) =>
    readDomainList(`domain,obfuscate,Notes,deleted\na.example,false,,no\nb.example,false,,${deleted}`, Papa);
  expect(read('yes')).toMatchObject({ rules: [{ domain: 'a.example' }], unusedColumns: ['Notes'], unclear: undefined });
  expect(read('soon').unclear).toEqual({ line: 3, column: 'deleted' });
});

test('reads a plain list, and reports the rows that are not rules', () => {
  const skipped = ['ex**ple.org', 'social', '42', 'bob@a.example', 'c.example,ban', 'd.example,suspend,,,open'];
  const lines = ['# My list', '*.a.example', 'https://b.example/about', 'bücher.example.', ...skipped];
  const list = readDomainList(lines.join('\n').replace('open', '"open'), Papa);
  expect(list.rules).toMatchObject(['a.example', 'b.example', 'xn--bcher-kva.example'].map((domain) => ({ domain, severity: undefined })));
  expect(list.skipped).toEqual(skipped);
});

test('exports blocks and allowed domains separately', () => {
  const rules = [rule, { ...rule, domain: 'friends.example', severity: 'allow' } as const];
  expect(writeDomainList(rules, 'blocked')).toBe(`${header}\n${row}\n`);
  expect(writeDomainList(rules, 'allowed')).toBe('#domain\nfriends.example\n');
});
