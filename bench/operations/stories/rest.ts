import type { Story } from '../writes.ts';
import { password } from './accounts.ts';
import { text } from './content.ts';

const toggle = ['POST', 'DELETE'];

export const restStories: Readonly<Record<string, Story>> = {
  async restAccounts(client, other) {
    const account = { name: `${other}_r`, password };
    await client.call('visitor', 'POST /rest/user', [], account);
    for (const end of ['session', 'user']) {
      client.site.tokens.set('newcomer', (await client.call('visitor', 'POST /rest/session', [], account)).token);
      await client.call('newcomer', `DELETE /rest/${end}`, [], end === 'user' ? { password } : undefined);
    }
  },

  async restRelationships(client, handle) {
    for (const method of toggle) {
      await client.call('newcomer', `${method} /rest/follow/:follower_id`, [handle], { followee_id: 'star' });
      await client.call('star', `${method} /rest/lock`);
      await client.call('friend', `${method} /rest/mutes`, [], { user_id: handle });
      await client.call('friend', `${method} /rest/muted_words`, [], { word: 'spoiler' });
    }
    await client.call('newcomer', 'POST /rest/follow/:follower_id', [handle], { followee_id: 'private' });
    for (const method of toggle) await client.call('private', `${method} /rest/followers`, [], { user_id: handle });
  },

  async restPosts(client, handle) {
    const post = await client.call('star', 'POST /rest/tweet/:user_id', ['star'], { tweet: text });
    const reply = await client.call('newcomer', 'POST /rest/tweet/:user_id', [handle], { tweet: text, in_reply_to: '<post>' });
    for (const method of toggle) await client.call('star', `${method} /rest/hidden_answer/:tweet_id`, [reply.tweet_id]);
    await client.call('star', 'POST /rest/answers/:tweet_id', [post.tweet_id], { who_may_answer: 'nobody' });
    await client.call('star', 'DELETE /rest/tweet/:user_id', ['star'], { tweet_id: post.tweet_id });
    await client.call('newcomer', 'POST /rest/launch', [], { track: 'sunset' });
  },
};
