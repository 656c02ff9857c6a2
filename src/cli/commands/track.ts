import { readConfig } from '../../config/config.ts';
import { Matcher, keywordLengthMax, keywordsMax, parseKeywords } from '../../network/monitoring/trackers/matcher.ts';
import type { Message, Source } from '../../network/monitoring/trackers/message.ts';
import { openExternalSource } from '../../network/monitoring/trackers/sources/sources.ts';
import type { CommandContext } from '../command.ts';
import { checkReachable } from '../../operations/load/target.ts';
import { parseGatewayUrl } from '../terminal/gateway-url.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { sanitizeLine } from '../../text/control-characters.ts';
import { openTrackFile } from '../output/track-file.ts';
import { publicPosts } from '../../operations/track/public-posts.ts';
import { RateLine } from '../output/rate-line.ts';
import { consumeSource } from '../../operations/track/consume-source.ts';

export const spec: CommandSpec = {
  name: 'track',
  summary: 'Print live posts that match any of the given keywords.',
  positionals: [{ name: 'WORDS', description: 'words, "phrases" or #hashtags, separated by commas' }],
  options: {
    url: { placeholder: 'URL', description: 'URL of the gateway whose public posts to read (default http://localhost:8080)' },
    source: { placeholder: 'NAME', description: 'read this stream from STARLING_SOURCES instead of a gateway' },
    out: { placeholder: 'FILE', description: 'append the matches to this file: CSV if the name ends in .csv, otherwise NDJSON' },
  },
  environment: ['sources'],
  notes: ['The command runs until you press Ctrl-C. To collect matches on the server instead, launch a tracker through the GraphQL API.'],
};

type Running = Pick<CommandContext, 'clock'> & { readonly signal: AbortSignal };

export async function run(args: Arguments, { terminal, clock, interrupts }: CommandContext): Promise<number> {
  const { signal } = interrupts;
  const track = parseKeywords((args.positionals[0] ?? '').split(','));
  if (track === undefined)
    throw new UsageError(
      `expected 1 to ${keywordsMax} words or phrases, each with a letter or digit and at most ${keywordLengthMax} characters`,
    );
  const source = await findSource(args, clock);
  const matcher = new Matcher([{ id: 'this', track }]);
  const file = args.text['out'] === undefined ? undefined : await openTrackFile(args.text['out']);
  const rate = new RateLine();
  const finished = new AbortController();
  const showing = showRate(rate, terminal, { clock, signal: AbortSignal.any([signal, finished.signal]) });
  const onFailure = (message: string) =>
    terminal.notice(`${clearLine(terminal)}The stream was interrupted, reconnecting: ${sanitizeLine(message)}`);
  try {
    for await (const batch of consumeSource(source, onFailure, { clock, signal })) {
      const matches = batch.messages.filter((message) => matcher.match(message).size > 0);
      rate.count(batch, matches.length);
      await file?.write(matches);
      for (const message of matches) terminal.print(lineOf(message, terminal));
    }
  } finally {
    finished.abort();
    await showing;
    await file?.close();
  }
  terminal.notice(`${rate.total()}.`);
  return 0;
}

async function findSource({ text, flags }: Arguments, clock: CommandContext['clock']): Promise<Source> {
  const name = text['source'];
  if (name === undefined) {
    const url = parseGatewayUrl(text['url'] ?? 'http://localhost:8080');
    await checkReachable(url);
    return publicPosts(url);
  }
  const { sources } = readConfig(flags);
  const found = sources.find((source) => source.name === name);
  if (found === undefined)
    throw new UsageError(
      `STARLING_SOURCES has no source "${name}" (available: ${sources.map((source) => source.name).join(', ') || 'none'})`,
    );
  return openExternalSource(found, clock);
}

async function showRate(rate: RateLine, terminal: Terminal, { clock, signal }: Running): Promise<void> {
  while (!signal.aborted) {
    await clock.sleep(1_000, signal);
    const line = rate.nextSecond(process.stderr.columns ?? 80);
    if (terminal.motion) process.stderr.write(`${clearLine(terminal)}${line}`);
  }
  if (terminal.motion) process.stderr.write('\n');
}

function lineOf({ createdAt, authorName, text }: Message, terminal: Terminal): string {
  const time = terminal.dim(new Date(createdAt).toISOString().slice(11, 19));
  return `${clearLine(terminal)}${time} ${sanitizeLine(`${authorName}: ${text}`)}`;
}

/** Returns the escape sequence that erases the rate display on the last line. */
function clearLine({ motion }: Terminal): string {
  return motion ? '\r\u001B[K' : '';
}
