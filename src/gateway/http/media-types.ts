// How an answer is labelled, by GraphQL over HTTP (September 2026, section 5). Its own media type tells clients that also an error comes from GraphQL
// and not from a proxy on the way.

const graphqlResponse = 'application/graphql-response+json';
const json = 'application/json';

interface MediaRange {
  readonly type: string;
  readonly quality: number;
}

/** The media type that the client prefers; undefined when it accepts neither. Without a preference it is plain JSON, which all clients read. */
export function acceptedType(accept: string | undefined): string | undefined {
  if (accept === undefined || accept.trim() === '') return json;
  const ranges = accept.split(',').map(parseRange);
  const [ofResponse, ofJson] = [qualityOf(graphqlResponse, ranges), qualityOf(json, ranges)];
  const isNamed = ranges.some(({ type }) => type === graphqlResponse);
  if (ofResponse > 0 && (ofResponse > ofJson || (isNamed && ofResponse === ofJson))) return graphqlResponse;
  return ofJson > 0 ? json : undefined;
}

/** Errors have the media type of GraphQL also for clients that did not ask for it. */
export function contentType(status: number, accept: string | undefined): string {
  return `${status >= 400 ? graphqlResponse : (acceptedType(accept) ?? json)}; charset=utf-8`;
}

function parseRange(text: string): MediaRange {
  const [type = '', ...parameters] = text.split(';').map((part) => part.trim().toLowerCase());
  const quality = parameters.find((parameter) => parameter.startsWith('q='));
  return { type, quality: quality === undefined ? 1 : Number(quality.slice(2)) || 0 };
}

/** By the range that names the type most exactly (RFC 9110, 12.5.1). */
function qualityOf(type: string, ranges: readonly MediaRange[]): number {
  for (const name of [type, 'application/*', '*/*']) {
    const range = ranges.find((each) => each.type === name);
    if (range !== undefined) return range.quality;
  }
  return 0;
}
