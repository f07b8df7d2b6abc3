/** What a shell keeps from one command to the next. Pure. */
import { formatThousands } from "../../../shared/units.ts";
import { type ShellError, unsupported } from "./shell-error.ts";

/** Never changed: a command makes a new one. */
export interface Session {
	readonly directory: string;
	readonly previousDirectory: string | null;
	readonly variables: ReadonlyMap<string, string>;
	/** `$0`, `$1` and so on. */
	readonly argv: readonly string[];
	/** `$?` */
	readonly status: number;
	/** `$!` */
	readonly lastPid: number | null;
}

export const newSession: Session = {
	directory: "",
	previousDirectory: null,
	variables: new Map(),
	argv: ["sh"],
	status: 0,
	lastPid: null,
};

const variablesMax = 200;
/** Of all variables together. */
const valuesLengthMax = 4_000_000;
/** 128 and the number of SIGINT. */
const interruptedStatus = 130;

export function withVariable(session: Session, name: string, value: string): Session {
	const variables = new Map(session.variables).set(name, value);
	if (variables.size > variablesMax) unsupported(`sh: there are too many variables; the maximum is ${variablesMax}`);
	if ([...variables.values()].reduce((sum, { length }) => sum + length, 0) > valuesLengthMax)
		unsupported(`sh: the variables would hold more than ${formatThousands(valuesLengthMax)} characters; use a file`);
	return { ...session, variables };
}

/** For a line that this error has ended. */
export function withError(session: Session, { code, status }: Pick<ShellError, "code" | "status">): Session {
	return { ...session, status: code === "interrupted" ? interruptedStatus : status };
}

/** Not for `$@` and `$*`. */
export function readVariable(session: Session, name: string): string {
	if (/^\d/.test(name)) return session.argv[Number(name)] ?? "";
	switch (name) {
		case "?":
			return String(session.status);
		case "#":
			return String(session.argv.length - 1);
		case "!":
			return String(session.lastPid ?? "");
		case "HOME":
			return "/";
		case "PWD":
			return `/${session.directory}`;
		case "OLDPWD":
			return session.previousDirectory === null ? "" : `/${session.previousDirectory}`;
		default:
			return session.variables.get(name) ?? "";
	}
}

export function isSameSession(a: Session, b: Session): boolean {
	return (
		a.directory === b.directory &&
		a.previousDirectory === b.previousDirectory &&
		a.status === b.status &&
		a.lastPid === b.lastPid &&
		a.variables.size === b.variables.size &&
		[...a.variables].every(([name, value]) => b.variables.get(name) === value)
	);
}
