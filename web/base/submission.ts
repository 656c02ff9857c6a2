// A form's submission may have taken effect although it failed, in whole or in part. When the user submits the form again, each request that
// is unchanged therefore gets the `commandId` that it had before. The ids end with the first submission that succeeds.

type CommandIds = Map<string, string>;

/** The submissions in progress. A form can open another one, for example to ask for the password. */
const running: { readonly earlier: CommandIds; readonly used: CommandIds }[] = [];

/** Returns the function through which one form runs its submissions. */
export function createSubmitter(): <T>(submit: () => Promise<T>) => Promise<T> {
  let earlier: CommandIds = new Map();
  return async (submit) => {
    const submission = { earlier, used: new Map() };
    running.push(submission);
    try {
      const result = await submit();
      earlier = new Map();
      return result;
    } catch (error) {
      earlier = merge(earlier, submission.used);
      throw error;
    } finally {
      running.splice(running.indexOf(submission), 1);
    }
  };
}

/** A submission that fails early must keep the ids of the steps that it did not reach, unless its input has changed. */
const merge = (earlier: CommandIds, used: CommandIds): CommandIds =>
  [...used.keys()].every((request) => earlier.has(request)) ? earlier : used;

/** Returns the id that the request had in the form's failed submission, and otherwise `newId`. */
export function commandIdOf(request: string, newId: string): string {
  const submission = running.at(-1);
  const id = submission?.earlier.get(request) ?? newId;
  submission?.used.set(request, id);
  return id;
}
