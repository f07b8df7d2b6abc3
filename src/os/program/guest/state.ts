/** The node as of the current step. */
import type { ProgramMode, StartInfo } from "../protocol.ts";

interface State {
	info: StartInfo;
	mode: ProgramMode | null;
	monoUs: number;
	wallUs: number;
	/** The lines that the service still takes in this step. */
	logLinesLeft: number;
}

export const state: State = {
	info: { entry: "", id: "", nodes: [], addresses: [], config: {}, isJudge: false, seed: [], pid: 0 },
	mode: null,
	monoUs: 0,
	wallUs: 0,
	logLinesLeft: 0,
};
