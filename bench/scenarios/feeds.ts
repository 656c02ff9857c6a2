import { atMost, type Result } from '../harness.ts';
import { comparisonResult } from '../measure/results.ts';
import { cpuMicrosOf, measureSides, type Side } from '../measure/sides.ts';
import * as site from '../site-operations.generated.ts';
import type { Testbed } from '../testbed.ts';
import { pageSize } from '../traffic/audience.ts';
import type { SiteRequest } from '../traffic/requests.ts';
import type { SiteClient } from '../traffic/site-client.ts';
import { prepareSite } from '../traffic/sites.ts';

/** The users who read feeds. They are drawn as for home pages, so active users appear several times. */
const readerCount = 300;

/** Compares the website's ranked feeds with its home page, on the data of `traffic`. A first page ranks up to 1,000 candidates. */
export async function* measureFeeds(testbed: Testbed): AsyncGenerator<Result> {
  const { schedule, requestsMax } = testbed.sizes.traffic.operations;
  const { system, client } = await prepareSite(testbed, await testbed.startSystem('feeds'));
  try {
    const homePages = client.requests.take({ home: 1 }, Math.min(readerCount, requestsMax));
    const sideOf = (requests: readonly SiteRequest[]): Side => {
      const repeated = Array.from({ length: requestsMax }, (_, index) => requests[index % requests.length]!);
      return { server: system, run: (forMs) => client.load(repeated, { forMs }) };
    };
    for (const name of ['top', 'for-you']) {
      testbed.progress(`feeds: ${name}`);
      const first = homePages.map((request) => toFeedRequest(request, name));
      const later = [];
      for (const request of first) later.push(toFeedRequest(request, name, await readEndCursor(client, request)));
      const measured = await measureSides(schedule, { home: sideOf(homePages), first: sideOf(first), later: sideOf(later) });
      for (const [page, target] of [
        ['first', 3],
        ['later', 1.2],
      ] as const)
        yield comparisonResult(
          {
            scenario: 'feeds',
            title: `CPU per ${page} page of ${name}`,
            unit: 'µs',
            baselineDescription: "the website's home page",
            target: atMost(target),
          },
          { baseline: measured.home, subject: measured[page] },
          cpuMicrosOf,
        );
    }
  } finally {
    await system.stop();
  }
}

function toFeedRequest(request: SiteRequest, name: string, after?: string): SiteRequest {
  return { ...request, body: JSON.stringify({ query: site.siteRankedFeedQuery, variables: { name, first: pageSize, after } }) };
}

async function readEndCursor(client: SiteClient, request: SiteRequest): Promise<string> {
  const body = await client.send(request);
  const cursor = /"hasNextPage":true,"endCursor":"([\w-]+)"/.exec(body)?.[1];
  if (cursor === undefined) throw new Error(`a feed has only one page: ${body.slice(0, 300)}`);
  return cursor;
}
