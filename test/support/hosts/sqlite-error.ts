/**
 * Creates real `SqliteError` instances, for failures that a test cannot provoke. The class comes from an error of
 * opening a directory.
 */
import { tmpdir } from "node:os";
import { Database } from "../../../src/main/database/database.ts";

export function sqliteError(code: string): Error {
	try {
		Database.open(tmpdir(), "write");
	} catch (error) {
		const ErrorClass = (error as Error).constructor as new (message: string, code: string) => Error;
		if (ErrorClass.name === "SqliteError") return new ErrorClass("disk I/O error", code);
	}
	throw new Error("opening a directory did not throw a SqliteError");
}
