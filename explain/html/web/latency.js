// The latencies of a run, as `faultline run` counts them, and scales for them.

/**
 * An operation of a client. `ask` and `answer` are events, and the rest are nanoseconds. `wait` counts from when the
 * request was due. `answer` and `wait` are -1 if there was no answer. `at` is the time of the answer, or else `due`.
 * @typedef {{ask: number, answer: number, due: number, at: number, wait: number, isDone: boolean}} Operation
 */

/**
 * @param {import("./data.js").Run} run
 * @returns {Operation[]}
 */
export function operationsOf(run) {
  return run.about.operations.map((/** @type {number[]} */[ask, answer, late = 0, succeeded = 1]) => {
    const due = run.t[ask] - late;
    const at = answer < 0 ? due : run.t[answer];
    return {ask, answer, due, at, wait: answer < 0 ? -1 : at - due, isDone: answer >= 0 && Boolean(succeeded)};
  });
}

/**
 * The smallest of 1, 2, 5, 10, 20 and so on that is at least `x`.
 * @param {number} x
 */
export function roundUp(x) {
  const power = 10 ** Math.floor(Math.log10(x));
  return [1, 2, 5, 10].map((f) => f * power).find((round) => round >= x);
}

/**
 * The round values of a logarithmic scale, at least two. The first and the last one enclose the range.
 * @param {number} least above 0
 * @param {number} most
 * @param {number} room for so many values
 */
export function logarithmicScale(least, most, room) {
  const powers = Array.from({length: 20}, (_, power) => 10 ** power);
  const enclosing = (/** @type {number[]} */ all) => {
    const first = Math.max(0, all.filter((value) => value <= least).length - 1);
    return all.slice(first, Math.max(first + 1, all.findIndex((value) => value >= most)) + 1);
  };
  const fine = enclosing(powers.flatMap((power) => [power, 2 * power, 5 * power]));
  if (fine.length <= Math.max(2, room)) return fine;
  // The ends, and between them the powers of ten that keep their distance.
  const apart = Math.log10(fine.at(-1) / fine[0]) / Math.max(1, room - 1);
  const scale = [fine[0]];
  for (const power of powers)
    if (Math.log10(power / scale.at(-1)) >= apart && Math.log10(fine.at(-1) / power) >= apart) scale.push(power);
  return [...scale, fine.at(-1)];
}
