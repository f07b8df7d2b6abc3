/** The story of lost stripes. Pure. */
import { pluralise } from "../../shared/plural.ts";
import type { Storyteller } from "../../shared/story/storyteller.ts";
import { reasonAt, settingsOf, upTo } from "../common/story.ts";
import { readCoordinatorConfig } from "./config.ts";
import { stripesFound, stripesLost } from "./fact-names.ts";
import { noDataLost } from "./invariants.ts";
import { coordinatorService, measures, messages } from "./protocol.ts";
import { reportWorkId } from "./work.ts";

export const drivesStoryteller: Storyteller = {
	messages: {
		[messages.describe]: ({ isReply }) => ({ label: isReply ? "my drives" : "which drives?" }),
		[messages.store]: ({ isReply }) => (isReply ? null : { label: "store these" }),
		[messages.tell]: () => ({ label: "list replicas" }),
		[messages.report]: () => ({ label: "my replicas" }),
		[messages.fetch]: ({ isReply }) => ({ label: isReply ? "data" : "send a replica" }),
		[messages.drop]: () => ({ label: "delete replicas" }),
	},
	explain(scene) {
		const { check, request, log, stuckUs } = scene;
		const isReport = request?.workId === reportWorkId && request.hasFailed;
		if (!isReport && check?.subject !== noDataLost && check?.subject !== measures.lost) return null;
		const loss = log.facts(upTo(stuckUs), stripesLost).at(-1);
		if (loss === undefined) return null;
		const { node, value } = loss;
		// An outage begins with the first report after the loss, and its story must not be drawn before that.
		const atUs = check === null ? stuckUs : loss.atUs;
		const found = log.facts({ fromUs: loss.atUs, toUs: atUs }, stripesFound).at(-1);
		const { total } = found !== undefined && found.index > loss.index ? found.value : value;
		const { code, repair } = settingsOf(scene, { node, service: coordinatorService }, readCoordinatorConfig);
		const isCoded = code.needed > 1;
		const headline = `${node} counts ${pluralise(total, "stripe")} as lost:`;
		const detail = isCoded
			? `it knows of too few shards, and needs ${code.needed}.`
			: "it knows of no replica that is left.";
		const stored = `Each stripe of data is stored as ${pluralise(code.units, isCoded ? "shard" : "replica")}`;
		const path = [
			{ text: `${stored}${repair ? "" : ", and repairs are turned off"}.` },
			{ text: `The latest loss came when ${value.why}.` },
		];
		return { title: "Why data is lost", reasons: [reasonAt(node, "drives.lost", headline, detail)], path, atUs };
	},
};
