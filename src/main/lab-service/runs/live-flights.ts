/** Turns the messages that a cluster thread reports into the contract's flights. Pure. */
import type { Push } from "../../../contract/pushes.ts";
import { flightsMax } from "../../../contract/views.ts";
import { countInTransit, type ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { RenderState } from "../../simulation/cluster-protocol.ts";
import { type FlightView, toFlightView, toLostFlightView } from "../../simulation/flight-views.ts";

type ListedFlights = Pick<Push<"status">["now"], "flights" | "flightsOmitted">;

/** The messages that were just lost, then those in transit. */
export function listLiveFlights(plan: Plan, view: ProjectionSnapshot, { flights, lost }: RenderState): ListedFlights {
	const inTransit = flights.slice(0, flightsMax - lost.length).map((reported): FlightView => {
		const flight = toFlightView(reported);
		if (!Number.isFinite(flight.arrivesUs)) return { ...flight, arrivesUs: -1, waitsFor: "heal" };
		const isLastLink = plan.links[flight.link]?.[flight.backward ? "a" : "b"] === flight.to;
		const isReceiverPaused = isLastLink && view.nodes[flight.to]?.status === "paused";
		return isReceiverPaused ? { ...flight, arrivesUs: -1, waitsFor: "resume" } : flight;
	});
	return {
		flights: [...lost.map(toLostFlightView), ...inTransit],
		flightsOmitted: Math.max(0, countInTransit(view.messages) - inTransit.length),
	};
}
