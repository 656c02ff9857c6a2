import { getPost } from '../../../network/content/posts/service/read.ts';
import { parseReplyRule, type ReplyRule } from '../../../network/content/threads/events.ts';
import type { ThreadLine } from '../../../network/model/rows/thread-line.ts';
import { hideReply, unhideReply } from '../../../network/content/threads/service/hide.ts';
import { getLinePost, listDescendantLines } from '../../../network/content/threads/service/read.ts';
import { setReplyRule } from '../../../network/content/threads/service/settings.ts';
import type { Context } from '../../../network/model/context.ts';
import { waitForAtLeast } from '../../../network/model/read-your-writes.ts';
import { RestPage, defineEndpoint, type Endpoint } from '../endpoint.ts';
import { fromUserError, malformed, unwrap } from '../errors.ts';
import { formatTweet, tweetExample } from '../tweets.ts';

const rules = 'everybody, followed, mentioned or nobody';
export const replyRuleInput = { description: `Who can reply in the thread: ${rules}.`, example: 'everybody' };

export const threadEndpoints: readonly Endpoint[] = [
  defineEndpoint({
    method: 'GET',
    path: '/answers/:tweet_id',
    description:
      'Lists the replies to a post, each after its parent. "answer" contains the reply, and is omitted if it was deleted or you cannot see it.',
    requiresLogin: false,
    isList: true,
    example: { tweet_id: '0196a2…', in_reply_to: '0196a1…', deleted: false, hidden: false, answer: tweetExample },
    async run(context, { path, page }) {
      const post = await getPost(context, { id: path.tweet_id });
      if (post === null) throw fromUserError({ code: 'post-not-found' });
      // Fetch one extra row to detect whether there is a next page.
      const found = await listDescendantLines(context, post, { ...page, first: page.first + 1 });
      const lines = found.slice(0, page.first);
      const entries = await Promise.all(lines.map((line) => formatLine(context, line)));
      return new RestPage(entries, found.length > page.first ? lines.at(-1)?.id : null);
    },
  }),
  defineEndpoint({
    method: 'POST',
    path: '/answers/:tweet_id',
    scope: 'POSTS',
    description: 'Changes who can reply in a thread that you started.',
    requiresLogin: true,
    input: { who_may_answer: { ...replyRuleInput, required: true, check: readReplyRule } },
    example: { tweet_id: '0196a2…' },
    async run(context, { path, input, commandId }) {
      const rule = readReplyRule(input.who_may_answer);
      const { position } = await unwrap(setReplyRule(context, { id: path.tweet_id, rule, commandId }));
      await waitForAtLeast(context, ['network'], position);
      return { tweet_id: path.tweet_id };
    },
  }),
  changeHidden('POST', hideReply, 'Hides a reply below one of your posts.'),
  changeHidden('DELETE', unhideReply, 'Unhides a reply.'),
];

export function readReplyRule(text: string): ReplyRule {
  const rule = parseReplyRule(text);
  if (rule === undefined) throw malformed(`"who_may_answer" must be ${rules}.`);
  return rule;
}

function changeHidden(method: 'POST' | 'DELETE', change: typeof hideReply, description: string): Endpoint {
  return defineEndpoint({
    method,
    path: '/hidden_answer/:tweet_id',
    scope: 'POSTS',
    description,
    requiresLogin: true,
    example: { tweet_id: '0196a2…' },
    async run(context, { path, commandId }) {
      const { position } = await unwrap(change(context, { id: path.tweet_id, commandId }));
      await waitForAtLeast(context, ['network'], position);
      return { tweet_id: path.tweet_id };
    },
  });
}

async function formatLine(context: Context, line: ThreadLine): Promise<object> {
  const { id, parentId, deleted, hidden } = line;
  const post = await getLinePost(context, line);
  return { tweet_id: id, ...(post && { answer: await formatTweet(context, post) }), in_reply_to: parentId, deleted, hidden };
}
