/** Turns the kernel's description of a message into the contract's. Pure. */
import type { flightView } from "../../contract/views.ts";
import type { Infer } from "../../shared/encoding/schema.ts";
import type { RenderState } from "./cluster-protocol.ts";

export type FlightView = Infer<typeof flightView>;

export function toFlightView(flight: RenderState["flights"][number]): FlightView {
	const { from, to, sequence, copy, name, type, isReply, link, direction, enteredUs, arrivesUs } = flight;
	return {
		from,
		to,
		sequence,
		copy,
		name,
		...(type !== undefined && { type }),
		isReply,
		link,
		backward: direction === "backward",
		enteredUs,
		arrivesUs,
		fate: "unknown",
		lostUs: null,
	};
}

export function toLostFlightView({ lostUs, reason, ...flight }: RenderState["lost"][number]): FlightView {
	return { ...toFlightView(flight), fate: "lost", lostUs, reason };
}
