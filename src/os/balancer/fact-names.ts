/** What a balancer publishes with `trackKeys: on`. The drawings of lessons read it. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** A server has answered for a key for the first time, or in place of the server `from`. */
export const keyPlaced = factName("balancer.placed", {
	key: is.string,
	hash: is.number,
	server: is.string,
	from: is.nullable(is.string),
});

/** The points of the servers on the ring of consistent hashing, if it has only a few. */
export const ringBuilt = factName("balancer.ring", is.list({ hash: is.number, server: is.string }));

/** The defaults of the settings that the drawing needs too. */
export const balancerDefaults = { servers: "role:web", maxUtilisation: 0.8 } as const;

/** The fields of `inspect()` that stories read, for each server and in all. */
export const backendInspection = { state: is.string, wentDown: is.number };
export const balancerInspection = { waiting: is.number, servers: is.record(backendInspection) };
