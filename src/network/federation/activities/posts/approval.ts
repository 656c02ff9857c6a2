import { hasType, haveSameOrigin, uriOf } from '../../protocol/document.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import type { FederatingServices } from '../../server/services.ts';

/** What an approval must state. The values are URIs. */
interface Expected {
  readonly type: 'QuoteAuthorization' | 'ReplyAuthorization';
  readonly approver: string;
  /** The quoting post or the reply. */
  readonly object: string;
  readonly target: string;
}

/**
 * Fetches the approval that a post claims from the approver's server.
 * @throws {FetchFailed} if that server is unavailable.
 */
export async function verifyApproval(
  { federation }: FederatingServices,
  uri: string,
  { type, approver, object, target }: Expected,
): Promise<'valid' | 'invalid' | 'gone'> {
  if (!haveSameOrigin(uri, approver)) return 'invalid';
  try {
    const document = await federation.client.fetchDocument(uri);
    // GoToSocial approves a reply with an Accept, whose `target` is optional.
    const stated =
      type === 'ReplyAuthorization' && hasType(document, 'Accept')
        ? [document['actor'], document['object'], document['target'] ?? target]
        : hasType(document, type) && [document['attributedTo'], document['interactingObject'], document['interactionTarget']];
    const isValid =
      stated && haveSameOrigin(document.id, approver) && [approver, object, target].every((each, index) => each === uriOf(stated[index]));
    return isValid ? 'valid' : 'invalid';
  } catch (error) {
    if (!(error instanceof FetchFailed) || error.kind === 'unavailable') throw error;
    return error.kind === 'refused' ? 'invalid' : 'gone';
  }
}
