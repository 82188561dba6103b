/** Holds a response that may not have arrived yet. */
export interface Box<Result> {
  response: Result | undefined;
}

export function box<Result>(call: (respond: (response: Result) => void) => void): Box<Result> {
  const given: Box<Result> = { response: undefined };
  call((response) => {
    if (given.response !== undefined) throw new Error("responded twice");
    given.response = response;
  });
  return given;
}
