/**
 * The messages of programs and of the services that talk to them. A plan's message names are fixed, whereas programs
 * compute theirs, so all share one name and carry their type in the body.
 */

export const programMessageName = "program.message";

/** `json` is the body of a Maelstrom message, which includes `type`. Programs receive this text unparsed. */
export type ProgramMessage = readonly [type: string, json: string];

/** The fields that Maelstrom's protocol reserves. */
export interface MaelstromBody {
	readonly type: string;
	readonly msg_id?: number;
	readonly in_reply_to?: number;
	readonly [field: string]: unknown;
}

export const toProgramMessage = (body: MaelstromBody): ProgramMessage => [body.type, JSON.stringify(body)];
