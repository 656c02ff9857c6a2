import type DataLoader from 'dataloader';
import { comparePositions, type Position } from '../../../events/position.ts';
import { newErrorId, toLogFields } from '../../../gateway/error-mask.ts';
import type { Context } from '../../model/context.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { LoadedExtension } from '../module/load.ts';
import { References } from './references.ts';

type Operation = 'query' | 'mutation' | 'subscription';

/** The state that an extension's resolvers share during one query, one mutation or one subscription event. */
export class ExtensionRequest {
  readonly context: Context;
  readonly references = new References();
  readonly #extension: LoadedExtension;
  readonly #operation: Operation;
  readonly #errorIds = new Map<string, string>();
  #position: Position | undefined;
  #catchingUp: Promise<void> | undefined;

  constructor(extension: LoadedExtension, context: Context, operation: Operation) {
    this.#extension = extension;
    this.context = context;
    this.#operation = operation;
  }

  requirePosition(position: Position | undefined): void {
    if (position && (this.#position === undefined || comparePositions(position, this.#position) > 0)) this.#position = position;
  }

  /** The position that the extension's tables must reach before they are read. They advance independently of the core tables. */
  async requiredPosition(): Promise<Position | undefined> {
    const { services, loaders } = this.context;
    if (this.#operation === 'mutation') return services.logTail();
    // An event is sent only after the core tables include it. Their position is known without a request to the log.
    if (this.#operation === 'subscription') this.requirePosition(services.caughtUp.positions?.get('network') ?? (await services.logTail()));
    this.requirePosition(loaders.minPosition);
    return this.#position;
  }

  /** Like `loadOrWait`, because the extension's tables can be ahead of the core tables. All missing rows of a list share one wait. */
  async load<Id, Row>(loader: DataLoader<Id, Row | null>, id: Id): Promise<Row | null> {
    const row = await loader.load(id);
    if (row !== null) return row;
    await (this.#catchingUp ??= waitForLogTail(this.context.services).finally(() => (this.#catchingUp = undefined)));
    return loader.clear(id).load(id);
  }

  /** Returns the id of the log line. A field that fails for every item of a page is logged once. */
  logFailure(source: string, error: unknown, message: string): string {
    const { logger, random } = this.context.services;
    const key = `${source} ${message}`;
    let errorId = this.#errorIds.get(key);
    if (errorId === undefined) {
      this.#errorIds.set(key, (errorId = newErrorId(random)));
      const fields = typeof error === 'string' ? { message: error } : toLogFields(error);
      logger.error({ extension: this.#extension.path, source, error: fields, errorId }, message);
    }
    return errorId;
  }
}
