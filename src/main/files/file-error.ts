/** An error about one file, which callers can word with another subject, or without the file's name. */
import { basename } from "node:path";
import { type ErrorCode, QuorateError } from "../../shared/errors.ts";

interface Wording {
	/** Continues a sentence whose subject is the file: `is damaged: its header is missing`. */
	readonly predicate: string;
	readonly advice?: string;
}

/** Its texts name no file, because anonymous marking shows them. Only `withName` may. */
export interface FileProblem extends Wording {
	readonly code: ErrorCode;
	readonly kept?: string;
	/** A more helpful wording, for readers who may know the file's name. */
	readonly withName?: (name: string) => Wording;
}

export class FileError extends QuorateError {
	readonly path: string;
	readonly problem: FileProblem;
	/** The message without its subject. It may name the file, unlike `problem.predicate`. */
	readonly predicate: string;

	constructor(path: string, problem: FileProblem, cause?: unknown) {
		const { predicate, advice = "" } = problem.withName?.(basename(path)) ?? problem;
		super(problem.code, `${path} ${predicate}`, { kept: problem.kept ?? "", advice, cause });
		this.path = path;
		this.problem = problem;
		this.predicate = predicate;
	}
}

/** Words the errors of `read` with `name` in place of the path, which may be a temporary one. */
export function withFileName<Result>(name: string, read: () => Result): Result {
	try {
		return read();
	} catch (error) {
		throw error instanceof FileError ? new FileError(name, error.problem, error) : error;
	}
}
