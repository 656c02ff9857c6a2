import { readConfig } from '../../config/config.ts';
import { Matcher, keywordLengthMax, keywordsMax, parseKeywords } from '../../network/reporting/trackers/matcher.ts';
import type { Message, Source } from '../../network/reporting/trackers/message.ts';
import { openOutsideSource } from '../../network/reporting/trackers/sources/sources.ts';
import type { CommandContext } from '../command.ts';
import { checkReachable } from '../../operations/load/target.ts';
import { readUrl } from '../terminal/gateway-url.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { onOneLine } from '../../text/control-characters.ts';
import { openTrackFile } from '../output/track-file.ts';
import { publicPosts } from '../../operations/track/public-posts.ts';
import { RateLine } from '../output/rate-line.ts';
import { followSource } from '../../operations/track/follow.ts';

export const spec: CommandSpec = {
  name: 'track',
  summary: 'Follow a stream of messages and show those with one of some words.',
  positionals: [{ name: 'WORDS', description: 'words, "phrases" or #hashtags, separated by commas' }],
  options: {
    url: { placeholder: 'URL', description: 'of a gateway, whose public posts are followed (default http://localhost:8080)' },
    source: { placeholder: 'NAME', description: 'follows a stream of STARLING_SOURCES instead' },
    out: { placeholder: 'FILE', description: 'adds what it keeps to this file: CSV if the name ends in .csv, otherwise lines of JSON' },
  },
  environment: ['sources'],
  notes: ['It goes on until Ctrl-C. To keep messages while nobody watches, launch a tracker with the GraphQL API.'],
};

type Running = Pick<CommandContext, 'clock'> & { readonly signal: AbortSignal };

export async function run(given: Arguments, { terminal, clock, interrupts }: CommandContext): Promise<number> {
  const { signal } = interrupts;
  const track = parseKeywords((given.positionals[0] ?? '').split(','));
  if (track === undefined)
    throw new UsageError(
      `1 to ${keywordsMax} words or phrases are wanted, each with a letter or digit and at most ${keywordLengthMax} characters`,
    );
  const source = await findSource(given, clock);
  const matcher = new Matcher([{ id: 'this', track }]);
  const file = given.text['out'] === undefined ? undefined : await openTrackFile(given.text['out']);
  const rate = new RateLine();
  const over = new AbortController();
  const showing = showRate(rate, terminal, { clock, signal: AbortSignal.any([signal, over.signal]) });
  const onFailure = (message: string) =>
    terminal.say(`${clearLine(terminal)}The stream broke off, and is read again: ${onOneLine(message)}`);
  try {
    for await (const batch of followSource(source, onFailure, { clock, signal })) {
      const matches = batch.messages.filter((message) => matcher.match(message).size > 0);
      rate.count(batch, matches.length);
      await file?.write(matches);
      for (const message of matches) terminal.print(lineOf(message, terminal));
    }
  } finally {
    over.abort();
    await showing;
    await file?.close();
  }
  terminal.say(`${rate.total()}.`);
  return 0;
}

async function findSource({ text, flags }: Arguments, clock: CommandContext['clock']): Promise<Source> {
  const name = text['source'];
  if (name === undefined) {
    const url = readUrl(text['url'] ?? 'http://localhost:8080');
    await checkReachable(url);
    return publicPosts(url);
  }
  const { sources } = readConfig(flags);
  const found = sources.find((source) => source.name === name);
  if (found === undefined)
    throw new UsageError(`STARLING_SOURCES has no source "${name}": ${sources.map((source) => source.name).join(', ') || 'it is not set'}`);
  return openOutsideSource(found, clock);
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
  return `${clearLine(terminal)}${time} ${onOneLine(`${authorName}: ${text}`)}`;
}

/** The rate stands on the last line. */
function clearLine({ motion }: Terminal): string {
  return motion ? '\r\u001B[K' : '';
}
