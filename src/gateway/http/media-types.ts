// Content negotiation as specified by GraphQL over HTTP (September 2026, section 5). The GraphQL media type lets clients distinguish our
// error responses from those of a proxy.

const graphqlResponse = 'application/graphql-response+json';
const json = 'application/json';

interface MediaRange {
  readonly type: string;
  readonly quality: number;
}

/**
 * Returns the client's preferred media type, or undefined if it accepts neither. The default is plain JSON, which every client supports.
 */
export function acceptedType(accept: string | undefined): string | undefined {
  if (accept === undefined || accept.trim() === '') return json;
  const ranges = accept.split(',').map(parseRange);
  const [graphqlQuality, jsonQuality] = [qualityOf(graphqlResponse, ranges), qualityOf(json, ranges)];
  const isExplicit = ranges.some(({ type }) => type === graphqlResponse);
  if (graphqlQuality > 0 && (graphqlQuality > jsonQuality || (isExplicit && graphqlQuality === jsonQuality))) return graphqlResponse;
  return jsonQuality > 0 ? json : undefined;
}

/** Error responses always use the GraphQL media type, even if the client did not ask for it. */
export function contentType(status: number, accept: string | undefined): string {
  return `${status >= 400 ? graphqlResponse : (acceptedType(accept) ?? json)}; charset=utf-8`;
}

function parseRange(text: string): MediaRange {
  const [type = '', ...parameters] = text.split(';').map((part) => part.trim().toLowerCase());
  const quality = parameters.find((parameter) => parameter.startsWith('q='));
  return { type, quality: quality === undefined ? 1 : Number(quality.slice(2)) || 0 };
}

/** The most specific matching range wins (RFC 9110, 12.5.1). */
function qualityOf(type: string, ranges: readonly MediaRange[]): number {
  for (const name of [type, 'application/*', '*/*']) {
    const range = ranges.find((each) => each.type === name);
    if (range !== undefined) return range.quality;
  }
  return 0;
}
