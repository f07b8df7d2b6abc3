/** The shell's stories. This file has that of a file that was saved in the store, and is no longer there. Pure. */

import { asMap } from "../../shared/encoding/plain-value.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { Storyteller } from "../../shared/story/storyteller.ts";
import { fieldsOf, listIn, reasonAt, settingsOf, upTo } from "../common/story.ts";
import { runMessage } from "../store/contract.ts";
import { explainCommand, explainWrongAnswer } from "./account/unix-story.ts";
import { commandWorkId } from "./account/unix-work.ts";
import { contentPrefix } from "./basic/store-files.ts";

const operationOf = (write: LoggedMessage) => asMap(listIn(asMap(fieldsOf(write).transaction).run)[0]);

export const shellStoryteller: Storyteller = {
	explain(scene) {
		const { request, path, log, check } = scene;
		if (check?.invariant === "shell.oneComputer") return explainWrongAnswer(scene);
		if (request?.workId === commandWorkId) return explainCommand(request, scene);
		const read = path.findLast(({ reply }) => fieldsOf(reply).kind === "read");
		if (!request?.hasFailed || read === undefined) return null;
		const key = contentPrefix + request.key;
		const isAsked = asMap(listIn(fieldsOf(read).operations)[0]).key === key;
		if (!isAsked || listIn(listIn(fieldsOf(read.reply).results)[0]).length > 0) return null;
		const changes = log.messages(upTo(read.atUs), runMessage).filter((one) => operationOf(one).key === key);
		const save = changes.findLast(({ reply }) => fieldsOf(reply).kind === "ran");
		if (save === undefined || changes.some((one) => one.index >= save.index && operationOf(one).do !== "put"))
			return null;
		const crashes = log.events({ fromUs: save.atUs, toUs: read.atUs }, "nodeCrashed");
		const isUnsynced = crashes.some(
			({ node }) => node === read.to && settingsOf(scene, { node, service: "store" }, asMap).sync === "off",
		);
		const detail = isUnsynced ? "it does not sync its disk, and it has crashed since." : "yet the save was confirmed.";
		return {
			reasons: [reasonAt(read.to, "shell.fileGone", `${read.to} has no ${request.key}:`, detail)],
			path: [
				{ text: `${save.from} saves ${request.key}, and ${save.to} confirms it.`, messages: [save] },
				{ text: `Later, ${read.from} opens it, and ${read.to} finds no such file.`, messages: [read], strand: 1 },
			],
		};
	},
};
