/** Compiles only if a `From` can be used as a `To`. */
export type Fits<From extends To, To> = From;

/**
 * The paths of a type's fields, parameters and results. `Fits` alone would not notice that an optional one is gone. A member of a union is
 * named by its `type`.
 */
export type Paths<Type, Depth extends 0[] = []> = 0 extends 1 & Type
  ? string
  : Depth['length'] extends 4
    ? never
    : Type extends Date | Blob | AbortSignal | URL
      ? never
      : Type extends readonly (infer Item)[]
        ? Paths<Item, Depth>
        : Type extends (...parameters: infer Parameters) => infer Result
          ? Paths<Parameters[number] | Awaited<Result>, [...Depth, 0]>
          : Type extends object
            ? { [Name in keyof Type & string]-?: `${Label<Type>}${Name}.${'' | Paths<Type[Name], [...Depth, 0]>}` }[keyof Type & string]
            : never;

type Label<Type> = Type extends { readonly type: infer Name extends string } ? `${Name}: ` : '';
