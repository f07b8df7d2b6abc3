/** Writes the path of a student's file as an argument for the Unix shell. Pure. */
import { quote } from "../../../shared/text/unix-tokens.ts";

export const directoryExpression = "latest shell.line directory";

export const isPathExpression = (expression: string): boolean =>
	/^latest shell\.(file file\.path|route path)( |$)/.test(expression);

/**
 * @param path as the shell publishes it, without the leading slash; empty if there is no file yet
 * @param directory the working directory; empty before the first line
 */
export function fileWord({ path, directory }: { readonly path: string; readonly directory: string }): string {
	if (path === "") return "FILE";
	// A leading dash would make it an option.
	const isRelative = ["", "/"].includes(directory) && !path.startsWith("-");
	return quote(isRelative ? path : `/${path}`, { isWhole: true });
}

/** Whether a value at this offset of a command line begins an argument. After a quotation mark it does not. */
export const beginsArgument = (line: string, offset: number): boolean => /[ <>]/.test(line[offset - 1] ?? "");
