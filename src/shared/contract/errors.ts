/** Serialises errors between the lab service and the window. Pure. */
import { type ErrorCode, QuorateError } from "../errors.ts";

export interface ErrorView {
	readonly code: ErrorCode;
	readonly message: string;
	readonly kept: string;
	readonly advice: string;
}

const messageCharsMax = 4_096;

/** Converts any error to its user-facing form. Details of unexpected errors are omitted; they belong in the log. */
export function errorViewOf(error: unknown): ErrorView {
	if (error instanceof QuorateError) {
		const { code, message, kept, advice } = error;
		return { code, message: message.slice(0, messageCharsMax), kept: kept.slice(0, messageCharsMax), advice: advice.slice(0, messageCharsMax) };
	}
	if (isDiskFull(error)) return { code: "disk-full", message: "Disk full", kept: "Events saved before are safe.", advice: "Free some space, then try again." };
	return { code: "internal", message: "Internal error in Quorate", kept: "Your runs are saved.", advice: "" };
}

const diskFullCodes: ReadonlySet<unknown> = new Set(["ENOSPC", "EDQUOT", "EFBIG"]);

function isDiskFull(error: unknown): boolean {
	return typeof error === "object" && error !== null && diskFullCodes.has((error as { readonly code?: unknown }).code);
}

export function errorFromView({ code, message, kept, advice }: ErrorView): QuorateError {
	return new QuorateError(code, message, { kept, advice, isLogged: true });
}
