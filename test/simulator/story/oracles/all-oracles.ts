/** The oracle of every reason, by its code. A reason without one fails the tests. */
import type { Oracles } from "./oracle.ts";
import { pathOracles } from "./path.ts";

export const oracles: Oracles = { ...pathOracles };
