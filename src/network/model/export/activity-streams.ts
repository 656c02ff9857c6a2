import type { ExportedFile } from './exporter.ts';

export const activityStreams = [
  'https://www.w3.org/ns/activitystreams',
  {
    sensitive: 'as:sensitive',
    Hashtag: 'as:Hashtag',
    toot: 'http://joinmastodon.org/ns#',
    blurhash: 'toot:blurhash',
    focalPoint: { '@container': '@list', '@id': 'toot:focalPoint' },
    featured: { '@id': 'toot:featured', '@type': '@id' },
  },
];

/** Streams the rows as an ActivityStreams `OrderedCollection`. */
export function toCollectionFile<Row>(name: string, batches: AsyncIterable<Row[]>, toItem: (row: Row) => unknown): ExportedFile {
  async function* write() {
    yield `{"@context":${JSON.stringify(activityStreams)},"id":"${name}","type":"OrderedCollection","orderedItems":[`;
    let count = 0;
    for await (const rows of batches) yield rows.map((row) => `${count++ === 0 ? '' : ','}\n${JSON.stringify(toItem(row))}`).join('');
    yield `\n],"totalItems":${count}}\n`;
  }
  return { name, content: write() };
}
