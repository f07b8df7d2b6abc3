import { expect, test } from "vitest";
import { narrators } from "./narrators.ts";
import { registry } from "./registry.ts";

const answersOnly = "only answers requests; its clients tell how they fare";
const cutsPower = "only cuts power, which the crash of the node tells";

/** By service, why it has no wording of its own. */
const silentServices: { readonly [service: string]: string } = {
	bmc: cutsPower,
	"cart-server": "the narrator of the shoppers reads its facts",
	chatter: "does random things to test the kernel",
	"coupling-worker": "the lead tells of its parts",
	drives: "the coordinator tells of the stripes, and failed drives are faults",
	echo: answersOnly,
	"exercise-backend": answersOnly,
	"exercise-bank": answersOnly,
	"exercise-plain-values": "only has an invariant",
	"lin-kv": answersOnly,
	"lin-tso": answersOnly,
	"lww-kv": answersOnly,
	misbehaving: "only crashes, which the account lists like any crash",
	origin: answersOnly,
	"pair-database": "the narrator of the pair reads its facts",
	"pair-witness": "publishes nothing; its votes show in the takeovers",
	"power-supply": cutsPower,
	"power-switch": cutsPower,
	process: "plays back a real process; the clients of the workload tell how it fares",
	"search-server": answersOnly,
	"seq-kv": answersOnly,
	"web-server": answersOnly,
};

test("every service has either a narrator or a reason for having none", () => {
	const narrated = new Set(narrators.flatMap(({ services }) => services));
	expect([...narrated, ...Object.keys(silentServices)].sort()).toEqual([...registry.keys()].sort());
});
