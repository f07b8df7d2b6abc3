/** The handler table that maps each call of the contract to a function. */
import type { CallName, CallReply, CallRequest } from "../../../contract/calls.ts";
import type { Connection } from "./connection.ts";

export type CallHandlers<Names extends CallName = CallName> = {
	readonly [Name in Names]: (
		request: CallRequest<Name>,
		connection: Connection,
		signal: AbortSignal,
	) => CallReply<Name> | Promise<CallReply<Name>>;
};

/** Turns a void result into the empty reply. */
export function emptyReply(_: void): Record<string, never> {
	return {};
}
