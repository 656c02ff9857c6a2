import type { Connection } from '../../gateway/connections.ts';
import type { Context } from '../../network/model/context.ts';
import type { TokenScope } from '../../network/identity/external-users/scopes.ts';

/** The routes, the OpenAPI document and the documentation page are all generated from these definitions. */
export interface Endpoint {
  readonly method: 'GET' | 'POST' | 'DELETE';
  /** `:name` marks a path parameter. */
  readonly path: string;
  readonly description: string;
  /** Whether the endpoint requires a token. This is only documentation: the use case enforces it. */
  readonly requiresLogin: boolean;
  /** What a user token with scopes needs to write here. Without it, such a token can call only GET endpoints. */
  readonly scope?: TokenScope | 'any';
  /** Clients may still send their old token when they log in or register. */
  readonly createsSession?: true;
  readonly input?: Inputs;
  /** Fields that must not be ignored. They are refused unless they are part of `input`, and in the body. */
  readonly neverIgnores?: readonly string[];
  /** An example of the response, or of one entry in a list. It also determines the OpenAPI schema. */
  readonly example: Example;
  /** A list accepts `limit` and `after`, and links to its next page. */
  readonly isList?: true;
  /** `Idempotency-Key` has no effect, because each request opens a new session or ends its own. */
  readonly ignoresIdempotencyKey?: true;
  /** Returns the response body, or a `RestPage`. */
  run(context: Context, call: Call): Promise<object>;
}

/** A field in a JSON or form body. GET and DELETE also accept it in the query string. */
export interface Input {
  readonly description: string;
  readonly required?: true;
  /** Another field whose presence makes this one optional. */
  readonly unless?: string;
  /** Accepted only in the body, because URLs end up in logs. */
  readonly secret?: true;
  /** An array in JSON, or a repeated field in a form. */
  readonly isList?: true;
  /** Throws for a malformed value, before the request is authenticated. */
  readonly check?: (value: string) => unknown;
  readonly example: string;
}

type Inputs = Readonly<Record<string, Input>>;

export interface Example {
  readonly [name: string]: string | number | boolean | Example | readonly [Example];
}

/** A parsed request. */
export interface Call<Parameter extends string = string, Values = object> {
  readonly path: Readonly<Record<Parameter, string>>;
  readonly input: Values;
  /** The `limit` and `after` of a list. */
  readonly page: { readonly first: number; readonly after?: string };
  /** The `Idempotency-Key` header, or a generated key. Null for GET. */
  readonly commandId: string | null;
}

type ParameterOf<Path> = Path extends `${string}:${infer Name}` ? Name : never;
type ValueOf<Field> =
  | (Field extends { isList: true } ? readonly string[] : string)
  | (Field extends { required: true; unless?: never } ? never : undefined);

/** Derives the types of `call.path` and `call.input` from the definition. */
export function defineEndpoint<Path extends string, const Fields extends Inputs>(
  endpoint: Omit<Endpoint, 'path' | 'input' | 'run'> & {
    readonly path: Path;
    readonly input?: Fields;
    run(context: Context, call: Call<ParameterOf<Path>, { [Name in keyof Fields]: ValueOf<Fields[Name]> }>): Promise<object>;
  },
): Endpoint {
  return endpoint;
}

export class RestPage {
  readonly entries: readonly object[];
  /** The cursor of the next page, if there is one. */
  readonly next: string | undefined;

  constructor(entries: readonly object[], next?: string | null) {
    this.entries = entries;
    this.next = next ?? undefined;
  }
}

export function toPage<Node>({ edges, pageInfo }: Connection<Node>, format: (node: Node) => object): RestPage {
  const entries = edges.map(({ node }) => format(node));
  return new RestPage(entries, pageInfo.hasNextPage ? pageInfo.endCursor : null);
}
