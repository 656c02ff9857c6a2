import { expect, test } from 'vitest';
import { digestMail } from '../../src/network/feeds/email-digests/template.ts';
import { paletteOf } from '../../src/network/instance/about/accent.ts';
import { compose } from '../../src/network/instance/mail/compose.ts';

test("users' text cannot reverse the text of an email", () => {
  const site = { name: 'Club\u202E', url: 'https://club.example' };
  const posts = [{ title: 'Ada\u202E mentioned you', body: 'see \u202Egpj.exe', path: '@ada/1' }];
  const digest = digestMail({
    handle: 'ben',
    posts,
    conversations: [],
    channelPosts: [],
    channelNotifications: [],
    unsubscribePath: 'unsubscribe',
  });
  const other = () => ({ subject: 'Hello', text: ['Reason: \u202Emaps'] });
  for (const template of [digest, other]) expect(JSON.stringify(compose(template, 'en', site))).not.toContain('\u202E');
  expect(compose(digest, 'en', site).message.text).toContain('> see gpj.exe');
});

test("the HTML has the site's logo, a readable shade of its color, a heading and labeled links", () => {
  const site = { name: 'Bees & <Co>', url: 'https://club.example', logoId: 'ab'.repeat(16), accentColor: '#ffd400' };
  const { html, text } = compose(() => ({ subject: 'Hello', text: [{ path: 'a', label: 'First' }], path: 'b' }), 'en', site).message;
  expect(html).toContain(`<img src="https://club.example/logo/${site.logoId}/original"`);
  expect(html).toContain(paletteOf(site.accentColor).light.accent);
  expect(html).toMatch(/<h1[^>]*>Hello<\/h1>.*\/a"[^>]*>First<\/a>.*\/b"[^>]*>Open Bees &amp; &lt;Co&gt;<\/a>/s);
  expect(text).toBe('https://club.example/a\n\nhttps://club.example/b\n');
});
