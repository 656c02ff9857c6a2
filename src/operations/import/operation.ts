import { noPassword } from '../../network/identity/accounts/login-methods.ts';
import { hashPassword } from '../../gateway/sessions/passwords.ts';
import { limits } from '../../config/limits.ts';
import type { Node } from '../../node/node.ts';
import { waitUntilReadable, waitUntilProjected } from '../runtime/wait.ts';
import {
  handleArg,
  integerArg,
  pathArg,
  booleanArg,
  textArg,
  defineOperation,
  oneOf,
  optional,
  invalidArgument,
  parseArguments,
} from '../runtime/operation.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import type { ColumnValue } from '../../import/columns/chosen-values.ts';
import { ImportFailed } from '../../import/import-failed.ts';
import { importNetwork } from '../../import/import-network.ts';
import { type ImageUploader, openUploader } from '../../import/images/intake.ts';
import { postsFormats } from '../../import/posts-format.ts';
import type { UserId } from '../../events/ids.ts';
import { readPostTimes } from '../../import/personal/own-posts.ts';
import { applyOnce } from '../../import/sending/apply-once.ts';
import { throttledCommands } from '../../import/sending/throttled-commands.ts';
import { withReport } from './report-file.ts';
import { parseUrl } from '../../text/parse-url.ts';
import { areReadersUndecided, readIsClosedSite } from '../../network/instance/members-only/setting.ts';
import { mediaPerPost } from '../../network/instance/media-per-post/setting.ts';
import { postLength } from '../../network/content/post-length/setting.ts';
import type { ControlRequest } from '../control/protocol.ts';
import { asOperator } from '../admin/as-operator.ts';

/** Nodes that are running an import. A concurrent import would only fill the mailboxes. */
const importing = new WeakSet<Node>();

function hostArg(value: unknown, name: string): string {
  const host = parseUrl(`https://${textArg(value, name).replace(/^https?:\/\//, '')}`)?.host;
  if (host === undefined) throw invalidArgument(name, 'must be a host name, such as mastodon.social');
  return host;
}

function columnValuesArg(list: unknown, name: string): ColumnValue[] {
  return textArg(list, name)
    .split(',')
    .map((pair) => {
      const at = pair.indexOf('=');
      if (at < 1) throw invalidArgument(name, 'must be a list such as status=0,status=archived');
      return { column: pair.slice(0, at), value: pair.slice(at + 1) };
    });
}

const parameters = {
  follows: optional(pathArg),
  posts: optional(pathArg),
  postsFormat: optional(oneOf(postsFormats)),
  author: optional(handleArg),
  reactions: optional(pathArg),
  messages: optional(pathArg),
  server: optional(hostArg),
  followersOnly: booleanArg,
  wasPublic: booleanArg,
  sameUsers: optional((value, name) =>
    value === 'all'
      ? value
      : textArg(value, name)
          .split(',')
          .map((handle) => handleArg(handle.trim(), name)),
  ),
  dateColumn: optional(textArg),
  ignoreColumns: optional((value, name) =>
    textArg(value, name)
      .split(',')
      .map((column) => column.trim()),
  ),
  keepValues: optional(columnValuesArg),
  skipValues: optional(columnValuesArg),
  report: optional(pathArg),
  password: optional(textArg),
  seed: integerArg(1, 0, 2 ** 32 - 1),
  inFlight: integerArg(limits.importInFlightDefault, 1, limits.importInFlightMax),
};

/** Lets the command check the files without a node, as the operation would. */
export const parseImportArguments = (raw: ControlRequest['arguments']) => parseArguments(parameters, raw);

export const importOperation = defineOperation('import', parameters, async (node, { password, report, ...args }, context) => {
  if ((args.follows ?? args.posts ?? args.messages) === undefined) throw invalidArgument('follows', 'or "posts" is required');
  if (importing.has(node)) throw new OperationFailed('BUSY', 'another import is running: wait for it to finish');
  importing.add(node);
  let uploader: ImageUploader | undefined;
  async function open() {
    uploader ??= node.readSide && (await openUploader({ ...node, database: node.readSide.database }, node, context.signal));
    // The read model must be current, because it shows which posts an earlier import created.
    if (uploader) await waitUntilReadable(node, context);
    return uploader;
  }
  const { readSide } = node;
  const readModels = readSide && (() => waitUntilReadable(node, context).then(() => readSide.database));
  try {
    const request = { ...args, passwordHash: password === undefined ? noPassword : await hashPassword(password) };
    const ports = {
      commands: applyOnce(throttledCommands(node), node.log, { readsFollowees: true }),
      throttle: node.throttle,
      namespace: node.log.namespace,
      clock: node.clock,
      log: node.log,
      readPostTimes: (user: UserId) => readPostTimes(node.log, user),
      readModels,
      claimer: readSide && asOperator(node, context),
      isClosedSite: await readIsClosedSite(node),
      areReadersUndecided: await areReadersUndecided(node.log),
      postLength: (await postLength.read(node.log)).value,
      mediaPerPost: (await mediaPerPost.read(node.log)).value,
    };
    const summary = await withReport(report, (writeReport) =>
      importNetwork(request, { ...ports, openUploader: open, writeReport, ...context }),
    );
    await waitUntilProjected(node, context);
    return summary;
  } catch (cause) {
    throw cause instanceof ImportFailed ? new OperationFailed(cause.code, cause.message, { cause }) : cause;
  } finally {
    importing.delete(node);
    await uploader?.close();
  }
});
