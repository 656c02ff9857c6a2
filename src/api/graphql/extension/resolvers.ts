import type { GraphQLResolveInfo } from 'graphql';
import type { Context as ExtensionContext, Resolver } from '../../../../bin/extension.d.ts';
import { limits } from '../../../config/limits.ts';
import { defaultPageSize } from '../../../gateway/graphql/list-size.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import type { Resolvers } from '../../../gateway/graphql/schema.ts';
import { callExtension } from '../../../network/extension/context/call.ts';
import { createReadContext } from '../../../network/extension/context/read-context.ts';
import { ExtensionRequest } from '../../../network/extension/context/request.ts';
import type { LoadedExtension } from '../../../network/extension/module/load.ts';
import type { Context } from '../../../network/model/context.ts';
import type { PostRow } from '../../../network/model/rows/post-row.ts';
import { waitForAtLeast, type AtLeast } from '../../../network/model/read-your-writes.ts';
import type { UserRow } from '../../../network/model/rows/user-row.ts';
import { parseTypeDefs } from './definitions.ts';
import { createRecordMethods } from './records.ts';
import { toResult } from './results.ts';
import { isObjectNode } from './validate.ts';

type Arguments = AtLeast & Readonly<Record<string, unknown>>;
type OwnResolver = Resolver<unknown, ExtensionContext>;

/** Wraps every field of an extension. Fields without a resolver are included, because their values must be checked too. */
export function extensionResolvers(extension: LoadedExtension): Resolvers[] {
  const requests = new WeakMap<Context, ExtensionRequest>();

  function requestOf(context: Context, { operation }: GraphQLResolveInfo): ExtensionRequest {
    let request = requests.get(context);
    if (request === undefined) requests.set(context, (request = new ExtensionRequest(extension, context, operation.operation)));
    return request;
  }

  const wrap = (resolver: OwnResolver | undefined) => (source: unknown, args: Arguments, context: Context, info: GraphQLResolveInfo) => {
    const resolve = () => resolveField(requestOf(context, info), resolver, source, toOwnArguments(args, info), info);
    return args.atLeast ? waitForAtLeast(context, ['network'], args.atLeast).then(resolve) : resolve();
  };

  const declared = new Map(Object.entries(extension.resolvers ?? {}));
  return parseTypeDefs(extension)
    .filter(isObjectNode)
    .map(({ name: type, fields = [] }) => {
      const own = new Map(Object.entries<OwnResolver>(declared.get(type.value) ?? {}));
      return { [type.value]: Object.fromEntries(fields.map(({ name }) => [name.value, wrap(own.get(name.value))])) };
    });
}

function resolveField(
  request: ExtensionRequest,
  resolver: OwnResolver | undefined,
  source: unknown,
  args: Arguments,
  { parentType, fieldName, returnType }: GraphQLResolveInfo,
): unknown {
  return callExtension(request, `${parentType.name}.${fieldName}`, (guard) => {
    if (resolver === undefined) return toResult(returnType, (source as Arguments)[fieldName], request.references);
    const context = {
      ...createReadContext(request, guard, args),
      ...createRecordMethods(request.context, guard, parentType.name === 'Mutation'),
    };
    return toResult(returnType, resolver(toParent(request, parentType.name, source), args, context), request.references);
  });
}

/** Core rows are internal, so resolvers receive references instead. */
function toParent(request: ExtensionRequest, type: string, source: unknown): unknown {
  if (type === 'Query' || type === 'Mutation') return undefined;
  if (type === 'User') return request.references.toUser(source as UserRow);
  if (type !== 'Post') return source;
  request.requirePosition((source as PostRow).position);
  return request.references.toPost(source as PostRow);
}

/** A query's complexity is calculated from `first`, so it gets the same bounds as in core lists. In SQL, `limit null` has no limit. */
function toOwnArguments({ atLeast: _atLeast, ...args }: Arguments, { parentType, fieldName }: GraphQLResolveInfo): Arguments {
  const declared = parentType.getFields()[fieldName]!.args.find(({ name, type }) => name === 'first' && /^Int!?$/.test(String(type)));
  if (declared === undefined) return args;
  const first = (args['first'] ?? defaultPageSize(declared)) as number;
  if (first < 0 || first > limits.pageSizeMax) throw badUserInput(`"first" must be from 0 to ${limits.pageSizeMax}, not ${first}.`);
  return { ...args, first };
}
