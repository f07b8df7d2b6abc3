/** What a lesson adds to the drawing of the file system. Pure. */
import type { NodeView } from "../../../shared/events/snapshot.ts";
import { bad } from "../../../shared/view/captions.ts";
import type { Captions } from "../../../shared/view/view.ts";
import { filesCaptionStrings as labels } from "./strings.ts";

/** The servers of a destroyed region restart at once, and would otherwise look unharmed. */
export function captionWiped(nodes: readonly NodeView[]): Captions["byNode"] {
	const caption = { ...bad(labels.wiped), outlastsCrash: true };
	return new Map(nodes.flatMap(({ hardware }, node) => (hardware?.wiped === undefined ? [] : [[node, caption]])));
}
