/** Radius of a node in layout units. */
export const nodeRadius = 30;
