/** The timeouts and retries of commands. Pure. */

import type { DecisionNarrator } from "../../shared/narration/decision-narrator.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { cartRequest } from "../carts/decisions.ts";
import { pace, retry, tick, timeout } from "../common/decisions.ts";
import { requestMessage } from "../common/http/contract.ts";
import {
	changeBegun,
	changeEnded,
	commandsKnown,
	editorText,
	editorVersion,
	fileDownloaded,
	fileUsed,
	lineTyped,
	mapOutputsLost,
	mapReduceAdvanced,
	poolAdvanced,
	processAdvanced,
	resultObserved,
	routeTaken,
	sourceLoaded,
} from "./fact-names.ts";
import { autoTimer } from "./script.ts";
import { retryTimer } from "./unix/cluster-files.ts";
import { sleepTimer } from "./unix/cluster-system.ts";
import { patienceTimer } from "./unix/running-line.ts";
import { screenTimer } from "./unix/screen.ts";

export const shellDecisions: DecisionNarrator = {
	name: "shell",
	calls: {},
	callsByService: { shell: { [requestMessage]: { ...cartRequest, onlyWith: "cart-server" } } },
	timers: {
		[patienceTimer]: timeout(`${who} gave up on a command that had made no progress for too long`),
		[retryTimer]: retry(`${who} could not go on with a command, and tried again after a pause`),
		[autoTimer]: pace,
		[sleepTimer]: pace,
		[screenTimer]: tick,
	},
	routineFacts: [
		changeBegun,
		changeEnded,
		commandsKnown,
		editorText,
		editorVersion,
		fileDownloaded,
		fileUsed,
		lineTyped,
		mapOutputsLost,
		mapReduceAdvanced,
		poolAdvanced,
		processAdvanced,
		resultObserved,
		routeTaken,
		sourceLoaded,
	],
};
