import type { Context as ExtensionContext, RecordKey, RecordPayload } from '../../../../bin/extension.d.ts';
import { formatPosition, parsePosition } from '../../../events/position.ts';
import { createRecord, deleteRecord } from '../../../network/content/records/service.ts';
import { describeUserError } from '../../../network/errors.ts';
import type { Guard } from '../../../network/extension/context/call.ts';
import { WrongUsage } from '../../../network/extension/context/failures.ts';
import { unknownProperties, type Properties } from '../../../network/extension/module/problems.ts';
import type { Context } from '../../../network/model/context.ts';
import type { Result } from '../../../network/model/result.ts';
import { isRecord } from '../../../platform/json.ts';

// An extension sees a payload as plain data in its public form, so it can inspect one, build one, or copy one into a type of its own.

type RecordMethods = Pick<ExtensionContext, 'createRecord' | 'deleteRecord'>;

const keyProperties = ['collection', 'key', 'commandId'];

/** Only mutations may write, because clients and caches repeat queries freely. */
export function createRecordMethods(context: Context, guard: Guard, isMutation: boolean): RecordMethods {
  async function write(method: string, input: RecordKey, known: readonly string[], useCase: typeof deleteRecord): Promise<RecordPayload> {
    if (!isMutation) throw new WrongUsage(`context.${method} can only be called by the resolver of a Mutation field`);
    if (!isRecord(input)) throw new WrongUsage(`context.${method} takes an object with ${known.join(', ')}`);
    const [problem] = unknownProperties(input, known);
    if (problem !== undefined) throw new WrongUsage(`context.${method}: ${problem}`);
    return toPublicPayload(await useCase(context, input));
  }
  return {
    createRecord: (input) => guard(write('createRecord', input, [...keyProperties, 'postId', 'data', 'notify'], createRecord)),
    deleteRecord: (input) => guard(write('deleteRecord', input, keyProperties, deleteRecord)),
  };
}

function toPublicPayload(result: Result): RecordPayload {
  return {
    commandId: result.commandId ?? null,
    position: result.ok && result.position ? formatPosition(result.position) : null,
    userErrors: result.ok ? [] : [{ code: result.error.code, ...describeUserError(result.error) }],
  };
}

/** Converts a public payload to the source of the GraphQL type. Returns undefined if it is invalid. */
export function toPayloadSource({ commandId, position, userErrors }: Properties): object | undefined {
  if (!Array.isArray(userErrors)) return undefined;
  const errors = userErrors.map((error) => (isRecord(error) ? toUserErrorSource(error) : undefined));
  if (errors.includes(undefined)) return undefined;
  return { commandId, position: typeof position === 'string' ? parsePosition(position) : null, userErrors: errors };
}

export function toUserErrorSource({ code, message, messageId, messageParameters, field = null }: Properties): object | undefined {
  if (typeof code !== 'string' || typeof message !== 'string') return undefined;
  return { code, message: { message, messageId, messageParameters }, field };
}
