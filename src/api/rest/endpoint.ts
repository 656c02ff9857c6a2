// What an endpoint of the REST face is made of. The routes and the OpenAPI document come from the same entries.

/** An input in the body, as JSON or as a form; of GET and DELETE also in the address. */
export interface Input {
  readonly description: string;
  readonly required?: true;
  /** With this other input it is not required. */
  readonly unless?: string;
  /** It stands in the body alone: addresses are written to logs. */
  readonly secret?: true;
  /** Several values: an array in JSON, the field again and again in a form. */
  readonly isList?: true;
  readonly example: string;
}

/** Fields of a JSON object, by name: an example of each, whose type is that of the field. */
export interface Example {
  readonly [name: string]: string | number | boolean | Example | readonly [Example];
}

export interface Endpoint {
  readonly method: 'GET' | 'POST' | 'DELETE';
  /** With `:name` for what stands in the address. */
  readonly path: string;
  readonly description: string;
  readonly signedIn: boolean;
  readonly input?: Readonly<Record<string, Input>>;
  /** Also the shape in the OpenAPI document. A list takes `limit` and `after`, and links to its next page. */
  readonly example: Example;
  readonly isList?: true;
  /** `Idempotency-Key` has no effect: each time is a sign-in of its own, or ends what the token was good for. */
  readonly ignoresKey?: true;
  run(call: Call): Promise<Answer>;
}

export type Answer = Readonly<Record<string, unknown>> | RestPage;

/** A page of a list. `next`: the cursor of the page behind it. */
export class RestPage {
  readonly entries: readonly object[];
  readonly next: string | undefined;

  constructor(entries: readonly object[], next: string | undefined) {
    this.entries = entries;
    this.next = next;
  }
}

/** One request. */
export interface Call {
  /** What stands in the address at `:name`. */
  readonly path: Readonly<Record<string, string>>;
  /** Those of `Endpoint.input` that were sent. The required ones are there. */
  readonly input: Readonly<Record<string, string>>;
  /** Those that are lists. */
  readonly lists: Readonly<Record<string, readonly string[]>>;
  /** `limit` and `after` of a list. */
  readonly page: { readonly first: number; readonly after?: string };
  /** The header `Idempotency-Key`. */
  readonly commandId: string | undefined;
  /**
   * The same operations as those of GraphQL clients, with the same rules and limits.
   * @throws {Refusal} for what the network does not allow, and for every error.
   */
  graphql(document: string, variables: Readonly<Record<string, unknown>>): Promise<GraphqlData>;
}

// Shaped by the document that asks for it.
// oxlint-disable-next-line typescript/no-explicit-any
export type GraphqlData = Readonly<Record<string, any>>;

/** A "no" with a status, a stable code and a sentence. */
export class RestError extends Error {
  override readonly name = 'RestError';
  readonly status: number;
  readonly code: string;
  readonly details: Readonly<Record<string, unknown>>;

  constructor(status: number, code: string, message: string, details: Readonly<Record<string, unknown>> = {}) {
    super(message);
    this.status = status;
    this.code = code;
    this.details = details;
  }
}
