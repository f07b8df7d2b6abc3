/** The kind of quantity in a form field, which decides its units. Pure. */
import type { QuantityKind } from "../../shared/text/quantity-input.ts";
import type { Field } from "../model.ts";

/** @returns undefined if the field holds no quantity */
export function quantityOf({ path, type }: Pick<Field, "path" | "type">): QuantityKind | undefined {
	if (type.kind === "duration") return "duration";
	if (type.kind === "integer") return "number";
	if (type.kind === "number") return type.from >= 0 && type.to <= 1 ? "ratio" : "number";
	// The lab's schema declares its other quantities as texts.
	if (type.kind !== "text" || path.includes("config")) return undefined;
	if (path.includes("clock")) return "drift";
	const key = path.at(-1);
	if (key === "bandwidth") return path.includes("disk") ? "byteRate" : "bitRate";
	return key === "queue" || key === "capacity" ? "bytes" : undefined;
}

export const isJitter = ({ path }: Pick<Field, "path">): boolean =>
	path.at(-1) === "jitter" && !path.includes("config");
