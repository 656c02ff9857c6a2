import { hash } from 'node:crypto';
import type { Readable } from 'node:stream';
import { translatorOf } from '../../../i18n/catalogue.ts';
import type { ExportedFile, Exporter, ExportSource } from '../../model/export/exporter.ts';
import { style } from '../../model/export/pages.ts';
import { buildActorDocument } from './actor.ts';
import { indexPage } from './index-page.ts';
import { imageFiles } from './images.ts';
import { createZipStream } from './zip.ts';

/** One user's data as a ZIP, laid out like a Mastodon archive. */
export function createArchive(source: Omit<ExportSource, 't' | 'images'>, exporters: readonly Exporter[]): Readable {
  return createZipStream(generateFiles({ ...source, t: translatorOf(source.language), images: new Map() }, exporters));
}

async function* generateFiles(source: ExportSource, exporters: readonly Exporter[]): AsyncGenerator<ExportedFile> {
  // Images come first, because the other files link only to those that were found.
  yield* imageFiles(source, exporters);
  const titles = new Map<string, string>();
  // A site's URL does not identify it: it can change, and every site without one calls itself localhost.
  const privateData = { siteId: hash('sha256', `export ${source.namespace}`, 'base64url').slice(0, 22) };
  for (const exporter of exporters) {
    for await (const file of exporter.files?.(source) ?? []) {
      if (file.title !== undefined) titles.set(file.name, file.title);
      yield file;
    }
    Object.assign(privateData, await exporter.privateData?.(source));
  }
  yield jsonFile('actor.json', await buildActorDocument(source));
  yield jsonFile('private.json', privateData);
  yield indexPage(source, titles);
  yield style;
}

const jsonFile = (name: string, value: object): ExportedFile => ({ name, content: `${JSON.stringify(value, null, 2)}\n` });
