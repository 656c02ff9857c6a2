import { execFileSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { createAuthorPicker, createCommandIds, createFingerprinter, importedPostId } from '../../../src/import/authors.ts';
import { readLines } from '../../../src/import/text/lines.ts';
import { parseCommandId } from '../../../src/events/ids.ts';
import { parsePostId } from '../../../src/network/model/values/post-id.ts';
import { limits } from '../../../src/config/limits.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { fc } from '../../support/fast-check.ts';

async function fileOf(content: string | Uint8Array): Promise<string> {
  const path = join(await tempDir(), 'file');
  await writeFile(path, content);
  return path;
}

async function linesOf(path: string): Promise<string[]> {
  const found: string[] = [];
  for await (const { firstLine, lines } of readLines(path)) {
    expect(firstLine).toBe(found.length + 1);
    found.push(...lines);
  }
  return found;
}

describe('readLines', () => {
  it.each([
    ['', []],
    ['a', ['a']],
    ['a\n', ['a']],
    ['a\nb', ['a', 'b']],
    ['a\r\nb\r\n', ['a', 'b']],
    ['\n\n', ['', '']],
    ['\uFEFFa\nb\n', ['a', 'b']],
    // Classic Mac OS line endings.
    ['a\rb\rc\r', ['a', 'b', 'c']],
    ['a\rb', ['a', 'b']],
    // If the file uses line feeds, a lone carriage return is part of the line.
    ['a\rb\nc\nd\n', ['a\rb', 'c', 'd']],
    ['a\nb\r\nc\n', ['a', 'b', 'c']],
    // Its second byte matches that of the gzip magic number.
    ['ы\n', ['ы']],
  ])('reads %j, plain and gzip', async (text, lines) => {
    expect(await linesOf(await fileOf(text))).toEqual(lines);
    expect(await linesOf(await fileOf(gzipSync(text)))).toEqual(lines);
  });

  it('reads files larger than one block, including characters that span two blocks', async () => {
    const lines = Array.from({ length: 20_000 }, (_, index) => `${index} ${'é🙂'.repeat(20)}`);
    const text = lines.join('\n');
    expect(await linesOf(await fileOf(text))).toEqual(lines);
    expect(await linesOf(await fileOf(gzipSync(text)))).toEqual(lines);
  });

  it('reads concatenated gzip files, and rejects one with a run of zero bytes', async () => {
    const [first, second] = [gzipSync('a\nb\n'), gzipSync('c\n')];
    expect(await linesOf(await fileOf(Buffer.concat([first, second])))).toEqual(['a', 'b', 'c']);
    for (const after of [second, Buffer.alloc(0)]) {
      const path = await fileOf(Buffer.concat([first, Buffer.alloc(300 * 1024), after]));
      await expect(linesOf(path)).rejects.toThrow(
        /: the gzip data is followed by zero bytes, at byte \d+ of \d+: part of the file may be missing$/,
      );
    }
  });

  it('reads UTF-16 in both byte orders', async () => {
    const lines = Array.from({ length: 30_000 }, (_, index) => `${index} é🙂`);
    const little = Buffer.from(`\uFEFF${lines.join('\r\n')}`, 'utf16le');
    const big = Buffer.from(little).swap16();
    for (const bytes of [little, big]) {
      expect(await linesOf(await fileOf(bytes))).toEqual(lines);
      expect(await linesOf(await fileOf(gzipSync(bytes)))).toEqual(lines);
    }
    await expect(linesOf(await fileOf(little.subarray(0, little.length - 1)))).rejects.toThrow(
      /UTF-16 text is damaged .*: the file may be truncated/,
    );
  });

  it('reports the first line in a legacy code page, with a hint', async () => {
    const path = await fileOf(Buffer.from('one\ntwo\ncaf\u00e9\nfour\n', 'latin1'));
    await expect(linesOf(path)).rejects.toThrow(/file:3: not UTF-8, and probably a legacy code page: save the file again as UTF-8/);
  });

  it.each(['\n', '\r\n', '\r'])('names that line in a later block too, if lines end with %j', async (end) => {
    // With these lengths, some block begins within a character.
    for (const count of [9_000, 10_000, 11_000, 12_000]) {
      const path = await fileOf(Buffer.concat([Buffer.from(`日本語${end}`.repeat(count)), Buffer.from(`café${end}é${end}`, 'latin1')]));
      await expect(linesOf(path)).rejects.toThrow(`file:${count + 1}: not UTF-8`);
    }
    await expect(linesOf(await fileOf(Buffer.from(`one${end}café`, 'latin1')))).rejects.toThrow('file:2: not UTF-8');
  });

  it('rejects a workbook, with a hint', async () => {
    const path = await fileOf(Buffer.from('PK\u0003\u0004 and so on'));
    await expect(linesOf(path)).rejects.toThrow(/file: is a workbook or an archive, not text: save the sheet as "CSV UTF-8"/);
  });

  it('reports truncated or corrupt gzip data', async () => {
    const whole = gzipSync(Array.from({ length: 50_000 }, (_, index) => `${index * 7919}`).join('\n'));
    const truncated = await fileOf(whole.subarray(0, whole.length - 20_000));
    await expect(linesOf(truncated)).rejects.toThrow(
      /file: the gzip data ends too soon \(after about line \d+\): the file may be truncated/,
    );
    const altered = Buffer.from(whole);
    altered.fill(0x55, 60_000, 60_100);
    await expect(linesOf(await fileOf(altered))).rejects.toThrow(/the gzip data is damaged \(after about line \d+\)/);
  });

  it('rejects an overlong line', async () => {
    const path = await fileOf(`a\n${'x'.repeat(2 * 1024 * 1024)}`);
    await expect(linesOf(path)).rejects.toThrow(`${path}:2: the line is longer than 1048576 bytes`);
  });

  it('reports a path that is a directory or does not exist', async () => {
    const folder = await tempDir();
    await expect(linesOf(folder)).rejects.toThrow('a directory, not a file');
    await expect(linesOf(join(folder, 'none'))).rejects.toThrow('none: no such file');
  });

  it('rejects a named pipe without waiting for a writer', async () => {
    const pipe = join(await tempDir(), 'pipe');
    execFileSync('mkfifo', [pipe]);
    await expect(linesOf(pipe)).rejects.toThrow('pipe: is not a regular file, and the import needs to read it more than once');
  });
});

describe('deriving ids and authors from imported content', () => {
  it('produces valid, deterministic ids', async () => {
    const namespace = 'b34a9a4f-08a0-4a37-8d4f-8a3c1b1f6f01';
    const importedCommandId = createCommandIds(namespace);
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), fc.nat(), (text, number) => {
        const post = importedPostId(`u${number}`, createFingerprinter()(text));
        expect(parsePostId(post)).toBe(post);
        expect(importedPostId(`u${number}`, createFingerprinter()(text))).toBe(post);
        const command = importedCommandId('post', post);
        expect(parseCommandId(command)).toBe(command);
      }),
    );
    expect(createCommandIds(namespace)('follow', 'u1', 'u2')).toBe(importedCommandId('follow', 'u1', 'u2'));
    const longest = importedCommandId('follow', `u${10 ** 15 - 1}`, `u${10 ** 15 - 1}`);
    expect(parseCommandId(longest)).toBe(longest);
    expect(importedCommandId('follow', 'u1', 'u23')).not.toBe(importedCommandId('follow', 'u12', 'u3'));
  });

  it('distinguishes lines with the same text, independently of their line numbers', () => {
    const first = createFingerprinter();
    const second = createFingerprinter();
    const of = (next: (text: string) => Buffer, texts: string[]) => texts.map((text) => next(text).toString('hex'));
    const [a1, b1, a2] = of(first, ['a', 'b', 'a']);
    expect(a1).not.toBe(a2);
    expect(of(second, ['new', 'a', 'a', 'b'])).toEqual(expect.arrayContaining([a1!, a2!, b1!]));
  });

  it('tracks no more texts than one Map can hold', () => {
    // V8 throws above this size, which would abort an import halfway.
    expect(limits.importPostsMax).toBeLessThan(2 ** 24);
  });

  it('picks authors in proportion to their followers, deterministically for a seed', () => {
    const followers = Uint32Array.of(0, 30, 10, 0, 60);
    const texts = Array.from({ length: 10_000 }, (_, index) => createFingerprinter()(`text ${index}`));
    const draw = (seed: number) => texts.map(createAuthorPicker(followers, seed));
    const drawn = draw(1);
    const share = (place: number) => drawn.filter((author) => author === place).length / texts.length;
    expect(share(0) + share(3)).toBe(0);
    expect(share(1)).toBeCloseTo(0.3, 1);
    expect(share(2)).toBeCloseTo(0.1, 1);
    expect(share(4)).toBeCloseTo(0.6, 1);
    expect(draw(1)).toEqual(drawn);
    expect(draw(2)).not.toEqual(drawn);
  });
});
