import { describe, expect, it } from 'vitest';
import { extractEntities, parseHashtag } from '../../../src/text/entities.ts';

describe('hashtags', () => {
  it.for([
    ['Fun at the #zoo, #Zoo! #fun', ['zoo', 'fun']],
    ['#猫 と #コーヒー・紅茶', ['猫', 'コーヒー・紅茶']],
    ['＃ｆｕｌｌ width', ['full']],
    ['#हिन्दी #میخواهم #צה״ל #col·laboració', ['हिन्दी', 'میخواهم', 'צה״ל', 'col·laboració']],
    ['今日は#東京 รัก#กรุงเทพ', ['東京', 'กรุงเทพ']],
    ['#2026 is no tag, #y2026 and #2026goals are', ['y2026', '2026goals']],
    ['nothing in a link: https://example.org/#top, www.example.org/#end, example.org/#top', []],
    ['#rock/#pop', ['rock', 'pop']],
    ['☀️#beach 😀#pier ❤️#love 1️⃣#first ℹ️#info e\u0301#none', ['beach', 'pier', 'love', 'first', 'info']],
    ['#בית־ספר #ラ〜メン #す～ごい #ね〜 #a~b', ['בית־ספר', 'ラ〜メン', 'す〜ごい', 'ね', 'a']],
    ['#https://example.org/page #www.example.org #東京https://example.org #https #www', ['東京', 'https', 'www']],
    ['it&#39;s &#x27; C# and a##b, é#b, 1#b, #\ufe0f\u20e3go, #\u3164', []],
    [`#${'a'.repeat(101)} #${'b'.repeat(100)}`, ['b'.repeat(100)]],
  ] as const)('%s', ([text, tags]) => {
    expect(extractEntities(text).hashtags.map(({ name }) => name)).toEqual(tags);
  });

  it('are limited to 50 per text', () => {
    const text = Array.from({ length: 100 }, (_, at) => `#t${at}`).join(' ');
    expect(extractEntities(text).hashtags).toHaveLength(50);
  });

  it('are checked for length after normalization, which can expand one character to eighteen', () => {
    expect(extractEntities(`#${'\ufdfa'.repeat(50)}`).hashtags).toEqual([]);
  });

  it('are parsed with or without the leading #', () => {
    const typed = ['#Zoo', 'zoo', 'two words', '', '#', '2026'];
    expect(typed.map((text) => parseHashtag(text)?.key)).toEqual(['zoo', 'zoo', undefined, undefined, undefined, undefined]);
  });
});

describe('hashtag normalization', () => {
  it.for([
    '#Straße #STRASSE #strasse',
    '#ラ〜メン #ラ～メン #ラメン',
    '#ışık #IŞIK #Işık #İŞİK',
    '#Αθήνας #ΑΘΗΝΑΣ',
    "#пам’ять #памʼять #пам'ять",
    '#Donau\u00addampfer #Donaudampfer',
    '#Bogotá #BOGOTA',
    '#ایران #ايران',
    '#می‌خواهم #میخواهم',
    '#أحمد #احمد',
    '#שָׁלוֹם #שלום',
    '#माँ #मां',
    '#سال۱۴۰۵ #سال1405',
    '#ｺｰﾋｰ #コーヒー #こーひー',
    `#한국 #${'한국'.normalize('NFD')}`,
  ])('treats %s as one hashtag', (text) => {
    expect(extractEntities(text).hashtags).toHaveLength(1);
  });

  it('keeps different words distinct', () => {
    expect(extractEntities('#герой #герои #か #が #कल #काल #มา #ม้า').hashtags).toHaveLength(8);
  });
});

describe('mentions', () => {
  it.for([
    ['@Ada and @bob_2, .@ada!', ['ada', 'bob_2']],
    ['こんにちは@adaさん、@bob님 ל@eve', ['ada', 'bob', 'eve']],
    ['＠ada @ｂｏｂ', ['ada', 'bob']],
    ['@ada/@bob (@eve)', ['ada', 'bob', 'eve']],
    // These are longer names that only start with a valid handle.
    ['@josé @adaшка @ada\u00adm', []],
    // Accounts on other servers, email addresses and URLs.
    ['ada@example.org, @ada@example.org, @ada@例え.jp, @ada.bsky.social, example.org/@ada', []],
    ['josé@example.org, иван@example.org, 山田@example.jp', []],
    ['a+@b.org, a-@b.org, c++@b.org, a_=@b.org', []],
    ['@ann.smith @ann-marie @ann.2 @ann\u2011marie @ann.иван ＠ａｎｎ．ｓ', []],
    ['Thanks, @ann. @bob- and @eve...', ['ann', 'bob', 'eve']],
    ['@ada+@bob, thanks-@eve.', ['ada', 'bob', 'eve']],
    ['https://example.org/@ada', []],
    [`@${'a'.repeat(31)}`, []],
    // An emoticon.
    ['@_@', []],
  ] as const)('%s', ([text, handles]) => {
    expect(extractEntities(text).handles).toEqual(handles);
  });
});
