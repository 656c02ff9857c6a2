import type { GraphQLFieldResolver } from 'graphql';
import { parsePosition } from '../../events/position.ts';
import type { GatewayContext } from '../context.ts';
import { checkPositionExists } from '../cursors.ts';

type FieldResolver = GraphQLFieldResolver<unknown, unknown>;

/**
 * Lets a resume token, which is a position or a cursor, replace a subscription's `since` and `after` arguments. A client can then resume
 * any document, even one that has no variable for them. An empty token stands for neither argument.
 */
export function withResumeToken(subscribe: FieldResolver): FieldResolver {
  return (source, args: object, context, info) => {
    const { resumeToken, services } = context as GatewayContext;
    if (resumeToken === undefined) return subscribe(source, args, context, info);
    const since = parsePosition(resumeToken ?? '');
    if (since === undefined) return subscribe(source, { ...args, since: null, after: resumeToken || null }, context, info);
    return checkPositionExists(services, since).then(() => subscribe(source, { ...args, since, after: null }, context, info));
  };
}
