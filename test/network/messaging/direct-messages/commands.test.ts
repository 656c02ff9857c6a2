import { describe, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { parseMessageId } from '../../../../src/network/messaging/direct-messages/events.ts';
import { annRegistered, bob, given, post1, post2 } from '../../../support/given.ts';

const messageId = parseMessageId(post1)!;
const send = { type: 'SendMessage', messageId, to: [bob], text: 'Hello', standing: 'unanswered' } as const;
const sent = { type: 'MessageSent', messageId, to: [bob], text: 'Hello' } as const;
const deleted = { type: 'MessageDeleted', messageId } as const;
const liked = { type: 'MessageLiked', messageId, senderId: bob } as const;
const unliked = { type: 'MessageUnliked', messageId } as const;

describe('SendMessage', () => {
  test('records the message with its details', () => {
    const details = { contentWarning: 'Spoiler', sensitive: true, inReplyTo: post2 } as const;
    given(annRegistered).when(send).isAcceptedWith(sent);
    given(annRegistered)
      .when({ ...send, ...details })
      .isAcceptedWith({ ...sent, ...details });
  });

  test('does not record a message twice, even after its deletion', () => {
    given(annRegistered, sent).when(send).isAcceptedWithNothingToRecord();
    given(annRegistered, sent, deleted).when(send).isAcceptedWithNothingToRecord();
  });

  test('needs text or an image', () => {
    const media = [{ id: 'picture', width: 1, height: 1, animated: false, blurhash: '' }];
    given(annRegistered)
      .when({ ...send, text: ' ' })
      .isRejectedWith('message-empty');
    given(annRegistered)
      .when({ ...send, text: '', media })
      .isAcceptedWith({ ...sent, text: '', media });
  });

  test('limits the length', () => {
    const text = 'a'.repeat(limits.messageGraphemesMax);
    given(annRegistered)
      .when({ ...send, text })
      .isAcceptedWith({ ...sent, text });
    given(annRegistered)
      .when({ ...send, text: `${text}a` })
      .isRejectedWith('message-too-long');
  });

  test('is rejected in a closed conversation', () => {
    given(annRegistered)
      .when({ ...send, standing: 'closed' })
      .isRejectedWith('conversation-closed');
  });
});

describe('DeleteMessage', () => {
  const command = { type: 'DeleteMessage', messageId } as const;

  test('deletes a message once', () => {
    given(annRegistered, sent).when(command).isAcceptedWith(deleted);
    given(annRegistered, sent, deleted).when(command).isAcceptedWithNothingToRecord();
  });

  test('is rejected for a message that the user did not send', () => {
    given(annRegistered).when(command).isRejectedWith('message-not-found');
  });
});

test('LikeMessage records a like once', () => {
  const command = { type: 'LikeMessage', messageId, senderId: bob } as const;
  given(annRegistered).when(command).isAcceptedWith(liked);
  given(annRegistered, liked).when(command).isAcceptedWithNothingToRecord();
});

test('UnlikeMessage removes a like once', () => {
  const command = { type: 'UnlikeMessage', messageId } as const;
  given(annRegistered, liked).when(command).isAcceptedWith(unliked);
  given(annRegistered, liked, unliked).when(command).isAcceptedWithNothingToRecord();
});
