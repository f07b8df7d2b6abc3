/** Error handler for requests that are retried later or whose response is optional. */
import { isUnloggedBug } from "../../shared/errors.ts";

/** Ignores rejections by the lab service. Bugs in the page become unhandled rejections, which main.tsx reports. */
export function ignoreRejection(error: unknown): undefined {
	if (isUnloggedBug(error)) void Promise.reject(error);
}
