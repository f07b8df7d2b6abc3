/** The shape of a web server's state. */
import { is } from "../../shared/encoding/value-schema.ts";
import { dependencyState } from "../common/fact-names.ts";

/** The fields of `inspect()` that stories read. */
export const serverInspection = {
	workers: is.number,
	working: is.number,
	waiting: is.number,
	queueLimit: is.number,
	dependencies: is.optional(is.list(dependencyState)),
};
