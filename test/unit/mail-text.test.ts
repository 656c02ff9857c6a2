import { expect, test } from 'vitest';
import { digestMail } from '../../src/network/feeds/email-digests/template.ts';
import { compose } from '../../src/network/instance/mail/compose.ts';

test("users' text cannot reverse the text of an email", () => {
  const site = { name: 'Club\u202E', url: 'https://club.example' };
  const posts = [{ title: 'Ada\u202E mentioned you', body: 'see \u202Egpj.exe', path: '@ada/1' }];
  const digest = digestMail({ handle: 'ben', posts, conversations: [], unsubscribePath: 'unsubscribe' });
  const other = () => ({ subject: 'Hello', text: ['Reason: \u202Emaps'] });
  for (const template of [digest, other]) expect(JSON.stringify(compose(template, 'en', site))).not.toContain('\u202E');
  expect(compose(digest, 'en', site).message.text).toContain('> see gpj.exe');
});
