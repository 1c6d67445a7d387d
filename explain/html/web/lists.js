// Lists in the state of a process. Of a long list the page has only the end, behind {"omitted": 450}.

const omittedOf = (list) => list[0]?.omitted ?? 0;

export const sizeOf = (list) => omittedOf(list) ? list.length - 1 + omittedOf(list) : list.length;

/** The elements that the page has, by their position. The first element of the whole list is at position `first`. */
export function elementsOf(list, first = 0) {
  const omitted = omittedOf(list);
  return new Map(list.slice(omitted ? 1 : 0).map((element, i) => [first + omitted + i, element]));
}

/** The positions at which both lists have an element, but not the same. */
export function changedPositions(before, now) {
  const elements = elementsOf(before);
  return [...elementsOf(now)]
      .filter(([at, element]) => elements.has(at) && JSON.stringify(element) !== JSON.stringify(elements.get(at)))
      .map(([at]) => at);
}
