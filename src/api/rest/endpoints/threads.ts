import { RestError, RestPage } from '../endpoint.ts';
import type { Call, Endpoint, Example, GraphqlData, Input } from '../endpoint.ts';
import { parseReplyRule } from '../../../network/content/threads/events.ts';

const rules = 'everybody, followed, mentioned or nobody';
const whoMayAnswer: Input = { description: `Who may answer in the thread: ${rules}.`, example: 'everybody' };

/** What a new tweet may say of its thread and its readers. */
export const talkInput = {
  in_reply_to: { description: 'The id of the tweet that it answers. Who was told of that one is told of this one.', example: '0196a2…' },
  who_may_answer: whoMayAnswer,
  visibility: {
    description: 'public, unlisted or followers. The last is the default for a private account, and for an answer to such a tweet.',
    example: 'public',
  },
};

/** The same as fields of `CreatePostInput`. */
export const talkOf = (call: Call) => ({
  inReplyTo: call.input['in_reply_to'],
  whoMayAnswer: ruleOf(call),
  visibility: visibilityOf(call),
});

function visibilityOf({ input: { visibility } }: Call): string | undefined {
  if (visibility === undefined || ['public', 'unlisted', 'followers'].includes(visibility)) return visibility?.toUpperCase();
  throw new RestError(400, 'BAD_USER_INPUT', '"visibility" is public, unlisted or followers.');
}

/** How the other endpoints show a tweet. */
interface Tweets {
  readonly fields: string;
  readonly example: Example;
  of(post: GraphqlData): object;
}

export function threadEndpoints(tweets: Tweets): Endpoint[] {
  return [
    {
      method: 'GET',
      path: '/answers/:tweet_id',
      description: 'The answers below a tweet, each behind what it answers. One that is deleted, or not shown to you, has no "answer".',
      signedIn: false,
      isList: true,
      example: { tweet_id: '0196a2…', in_reply_to: '0196a1…', deleted: false, hidden: false, answer: tweets.example },
      async run({ graphql, path, page }) {
        const { post } = await graphql(
          `query ($id: ID!, $first: Int!, $after: ID) {
            post(id: $id) { linesBelow(first: $first, after: $after) { id parentId deleted hidden post { ${tweets.fields} } } } }`,
          { id: path['tweet_id'], first: page.first + 1, after: page.after },
        );
        if (post === null) throw new RestError(404, 'post-not-found', 'There is no such post.');
        const lines = (post.linesBelow as GraphqlData[]).slice(0, page.first);
        const entries = lines.map(({ id, parentId, deleted, hidden, post: answer }) => ({
          tweet_id: id,
          ...(answer && { answer: tweets.of(answer) }),
          in_reply_to: parentId,
          deleted,
          hidden,
        }));
        return new RestPage(entries, post.linesBelow.length > page.first ? lines.at(-1)?.['id'] : undefined);
      },
    },
    {
      ...change('POST', 'answers', 'setWhoMayAnswer', 'Changes who may answer in a thread that you began.', 'WhoMayAnswerInput'),
      input: { who_may_answer: { ...whoMayAnswer, required: true } },
    },
    change('POST', 'hidden_answer', 'hideAnswer', 'Hides an answer below a tweet of yours.'),
    change('DELETE', 'hidden_answer', 'unhideAnswer', 'Shows an answer again that you have hidden.'),
  ];
}

function change(method: 'POST' | 'DELETE', name: string, mutation: string, description: string, type = 'ThreadInput'): Endpoint {
  return {
    method,
    path: `/${name}/:tweet_id`,
    description,
    signedIn: true,
    example: { tweet_id: '0196a2…' },
    async run(call) {
      const [id, rule] = [call.path['tweet_id'], ruleOf(call)];
      await call.graphql(`mutation ($input: ${type}!) { ${mutation}(input: $input) { post { id } userErrors { code message } } }`, {
        input: { id, commandId: call.commandId, ...(rule && { whoMayAnswer: rule }) },
      });
      return { tweet_id: id };
    },
  };
}

function ruleOf({ input: { who_may_answer: typed } }: Call): string | undefined {
  if (typed !== undefined && parseReplyRule(typed) === undefined)
    throw new RestError(400, 'BAD_USER_INPUT', `"who_may_answer" is ${rules}.`);
  return typed?.toUpperCase();
}
