// The domain spells enum values in lower case, and GraphQL in upper case.

export const toEnum = <Value extends string>(value: Value): Uppercase<Value> => value.toUpperCase() as Uppercase<Value>;
export const fromEnum = <Name extends string>(name: Name): Lowercase<Name> => name.toLowerCase() as Lowercase<Name>;
