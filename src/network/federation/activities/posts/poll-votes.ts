import { receiveChoice } from '../../../content/polls/service.ts';
import type { ActivityHandler } from '../../stores/actors/incoming.ts';
import { findObject } from '../../stores/objects/queries.ts';
import { documentOf, hasType, stringOf, uriOf } from '../../protocol/document.ts';
import { isLocalUri } from '../../protocol/local-uris.ts';
import { remoteContext } from '../../server/services.ts';
import { readHtml } from '../../protocol/vocabulary/text.ts';

/** A vote is a Note that names an option and has no text. Each choice comes as an activity of its own. */
export const handleVote: ActivityHandler = async (incoming) => {
  const { services, activity } = incoming;
  const object = documentOf(activity['object']) ?? {};
  const [name, pollUri] = [stringOf(object['name']), uriOf(object['inReplyTo'])];
  if (name === undefined || pollUri === undefined || !hasType(object, 'Note', 'Answer') || readHtml(object['content'], 10) !== '')
    return false;
  const found = isLocalUri(services.federation.origin, pollUri) ? await findObject(services, pollUri) : undefined;
  if (found) await receiveChoice(remoteContext(services, await incoming.ensureActor()), found.id, name);
  return true;
};
