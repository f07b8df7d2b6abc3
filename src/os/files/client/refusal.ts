/** Error texts of the client. Pure. */
import type { FilesError, FilesResult } from "../contract.ts";

export type Refusal = Extract<FilesResult<never>, { ok: false }>;

export function refuse(error: FilesError, detail: string): Refusal {
	return { ok: false, error, detail };
}

const ordinaryErrors: readonly unknown[] = ["notFound", "busy", "quota", "tooLarge", "badName"] satisfies FilesError[];

/** Whether a file system without any fault gives this error too. */
export function isOrdinaryError(error: unknown): boolean {
	return ordinaryErrors.includes(error);
}

export const noAnswer = "the system did not answer in time";
